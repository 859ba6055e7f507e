export { type Answers, kiosk } from './bridge';
export { front, takeSounds } from './browser';
export * from './find';
export * from './fixtures';
export * from './render';

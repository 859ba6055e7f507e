/** The app's version. A test checks that it matches package.json. */
export const APP_VERSION = '0.11.0';

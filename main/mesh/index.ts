export { MeshError } from './listener';
export { Mesh } from './mesh';
export type { LinkRefusal, MeshOptions, PeerAddress } from './options';

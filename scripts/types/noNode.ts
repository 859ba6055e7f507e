// @ts-expect-error If this compiles, the types of some package have brought Node into tsconfig.web.json.
export type NoNode = typeof process;

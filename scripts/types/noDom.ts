// @ts-expect-error If this compiles, the types of some package have brought the DOM into tsconfig.node.json.
export type NoDom = typeof document;

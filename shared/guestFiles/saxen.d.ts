/** Type declarations for the parts of `saxen` that we use. The library ships without types. */
declare module 'saxen' {
  export class Parser {
    /** The entities of attributes and texts are not decoded. */
    on(event: 'openTag', handler: (name: string, getAttributes: () => Readonly<Record<string, string | undefined>>) => void): this;
    on(event: 'closeTag' | 'text' | 'cdata', handler: (nameOrText: string) => void): this;
    /** @throws if the XML is malformed */
    parse(xml: string): void;
  }
}

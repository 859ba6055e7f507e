/** Parses JSON from an untrusted source. Returns undefined if it is invalid, which every schema then rejects. */
export function tryParseJson(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return undefined;
  }
}

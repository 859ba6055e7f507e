export interface MetricsAddress {
  readonly host: string;
  readonly port: number;
}

const LOCAL_HOST = '127.0.0.1';
const PORT_MAX = 65_535;

/** Parses `9100`, `0.0.0.0:9100` or `[::1]:9100`, or returns null if the text is invalid. The host defaults to loopback. */
export function parseMetricsAddress(text: string): MetricsAddress | null {
  const [, ipv6Host, plainHost, digits = ''] = /^(?:(?:\[([0-9a-fA-F:]+)\]|([A-Za-z0-9.-]+)):)?(\d{1,5})$/.exec(text) ?? [];
  const port = Number(digits);
  if (digits === '' || port < 1 || port > PORT_MAX) return null;
  return { host: ipv6Host ?? plainHost ?? LOCAL_HOST, port };
}

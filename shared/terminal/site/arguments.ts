import { kioskIdSchema } from '../../ballot';
import { hostSchema, portSchema } from '../../domain/site/site';
import { ParseError, rejectExtraWords } from '../parsing';
import { parseDigits, quote } from '../typedText';

/** Parses a kiosk id and an optional host:port. `command` is used in error messages. @throws ParseError if either is invalid */
export function parseKioskAndAddress(command: string, positional: readonly string[]): { kiosk: number; host?: string; port?: number } {
  const [id, address, ...extra] = positional;
  if (id === undefined) throw new ParseError(`say which kiosk, for example: ${command} 4`);
  rejectExtraWords(extra, `${command} takes a kiosk id and host:port`);
  const kiosk = kioskIdSchema.safeParse(parseDigits(id));
  if (!kiosk.success) throw new ParseError(`a kiosk id is a whole number from 1 to 255, not ${quote(id)}`);
  return address === undefined ? { kiosk: kiosk.data } : { kiosk: kiosk.data, ...parseAddress(address) };
}

/** Parses host:port. An IPv6 address is in brackets. */
function parseAddress(text: string): { host: string; port: number } {
  const [, ipv6, hostname, digits = ''] = /^(?:\[([^\]]*)\]|([^:]*)):([^:]*)$/.exec(text) ?? [];
  const host = ipv6 ?? hostname ?? '';
  const port = portSchema.safeParse(parseDigits(digits));
  const isValidHost = hostSchema.safeParse(host).success && (ipv6 === undefined || ipv6.includes(':'));
  if (!isValidHost || !port.success)
    throw new ParseError(
      `an address is host:port with a port from 1 to 65535, for example 127.0.0.1:7404 or [::1]:7404, not ${quote(text)}`,
    );
  return { host, port: port.data };
}

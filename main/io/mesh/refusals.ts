import type { KioskId } from '../../../shared/ballot';
import { CONTROL_PATTERN } from '../../lib/terminal';
import { LOGGED_REFUSALS_MAX, MESSAGE_BYTES_MAX, PEER_TEXT_CHARS_MAX, REFUSAL_LOG_INTERVAL_MS } from './settings';

/** Logs each distinct refusal at most once a minute, because a refused kiosk retries every two seconds. */
export class RefusalLog {
  private readonly reportedAt = new Map<string, number>();

  constructor(private readonly log: (message: string) => void) {}

  /** Logs a refusal, unless one with the same key was logged within the last minute. */
  add(message: string, key = message): void {
    const now = performance.now();
    for (const [oldKey, at] of this.reportedAt) if (now - at >= REFUSAL_LOG_INTERVAL_MS) this.reportedAt.delete(oldKey);
    if (this.reportedAt.has(key) || this.reportedAt.size >= LOGGED_REFUSALS_MAX) return;
    this.reportedAt.set(key, now);
    this.log(message);
  }
}

const CONTROLS_PATTERN = new RegExp(`${CONTROL_PATTERN.source}+`, 'gu');

/** Returns a copy of a peer's validated JSON in which no text has control characters, so that it is safe to log and to show. */
export function sanitizeTexts<T>(value: T): T {
  if (typeof value === 'string') return value.replace(CONTROLS_PATTERN, ' ') as T;
  if (typeof value !== 'object' || value === null) return value;
  if (Array.isArray(value)) return value.map(sanitizeTexts) as T;
  return Object.fromEntries(Object.entries(value).map(([key, item]) => [key, sanitizeTexts(item)])) as T;
}

/** Sanitizes and truncates a peer's text whose length no schema limits. */
export function sanitizeForLog(text: string): string {
  return sanitizeTexts(text.slice(0, PEER_TEXT_CHARS_MAX)).trim();
}

interface DisconnectDetails {
  readonly message?: unknown;
  readonly description?: { readonly message?: unknown } | null;
}

/**
 * Reports whether a link was closed because of an oversized message. The `ws` library says so in its error text, which engine.io wraps
 * differently on the client and on the server.
 */
export function isOversizedMessageError(details: unknown): boolean {
  if (typeof details !== 'object' || details === null) return false;
  const { message, description } = details as DisconnectDetails;
  return [message, description?.message].some((text) => typeof text === 'string' && text.includes('Max payload size exceeded'));
}

export function describeOversizedMessage(kiosk: KioskId): string {
  return `closed the link with kiosk ${kiosk}: it sent a message of more than ${MESSAGE_BYTES_MAX} bytes`;
}

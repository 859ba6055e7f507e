import { errors, type LocalizedMessage, type MessageCode, formatMessage as toEnglish } from './en/errors';

export {
  type BootstrapWait,
  type FileOperation,
  type NotSelling,
  notSelling as formatNotSelling,
  type OwnSide,
  type RefusalPhrase,
} from './en/errors';
export { type LocalizedMessage, type MessageCode, toEnglish };

export const MESSAGE_CODES = Object.keys(errors) as readonly MessageCode[];

export type MessageValues<C extends MessageCode> = Parameters<(typeof errors)[C]>;

/** The two fields in which a response carries a message. */
export interface MessageFields {
  /** The English text, for command-line clients. */
  readonly message: string;
  /** The message's code and values, so that a window can show it in its own language. */
  readonly said: LocalizedMessage;
}

/** Creates a message, for example `localized('sold_out', event.name)`. */
export function localized<C extends MessageCode>(code: C, ...values: MessageValues<C>): LocalizedMessage {
  return { code, values };
}

/** Creates a message and returns it as response fields, for example `{ ok: false, ...messageFields('drawer_short') }`. */
export function messageFields<C extends MessageCode>(code: C, ...values: MessageValues<C>): MessageFields {
  return toMessageFields(localized(code, ...values));
}

export function toMessageFields(message: LocalizedMessage): MessageFields {
  return { message: toEnglish(message), said: message };
}

/** An error with a message that a window can show in its own language. */
export class AppError extends Error {
  override readonly name: string = 'AppError';

  constructor(readonly said: LocalizedMessage) {
    super(toEnglish(said));
  }
}

export function appError<C extends MessageCode>(code: C, ...values: MessageValues<C>): AppError {
  return new AppError(localized(code, ...values));
}

/**
 * Returns the localized message of an `AppError`. For any other error, it returns a message with the code `unexpected` and the error's own
 * text.
 */
export function describeError(error: unknown): LocalizedMessage {
  if (error instanceof AppError) return error.said;
  if (error instanceof Error && error.name === 'ZodError') return localized('misunderstood', error.message);
  return localized('unexpected', error instanceof Error ? error.message : String(error));
}

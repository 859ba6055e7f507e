import { z } from 'zod';
import { commandSchema as plainSchema } from '../../../shared/commands';

/** Zod compiles a schema into one function with the same checks. Doing so for all commands would delay every start by 0.2 s. */
const COMPILED_OPS: readonly string[] = ['buy', 'print', 'confirm', 'admit'];

const [first, ...others] = plainSchema.options.map((option) =>
  COMPILED_OPS.includes(option.shape.op.value) ? z.compile(option, { strict: true }) : option,
);

/** The schema of a command, made fast for those of every ticket. It is not in `shared`, because the page may not compile code. */
export const commandSchema: typeof plainSchema = z.discriminatedUnion('op', [first!, ...others]);

// The digests by which the log knows the codes of an import. A code that a list has had in another spelling stays that code, and so stays used.

import { foldCode, listCases, normalizeCode } from '../../../../shared/domain/gate/listCodes';
import { supports } from '../../../../shared/domain/site/features';
import { mapAll } from '../../../lib/visitAll';
import type { HandlerDeps } from '../handler';

export interface FileCodes {
  readonly codes: readonly string[];
  readonly unformatted?: readonly string[] | undefined;
}

export interface CodeDigest {
  readonly digest: string;
  /** The digest that a scan of the code has. It differs if the list has had the code without its number format. */
  readonly alias: string;
}

/** Returns the digests of a file's codes, or null if this kiosk lacks the list's key. It does not hold up the kiosk's thread. */
export async function digestCodes(list: string, file: FileCodes, { engine, links }: HandlerDeps): Promise<CodeDigest[] | null> {
  const toDigest = links.listKeys.findDigester(list);
  if (toDigest === null) return null;
  const { lists } = engine.shop;
  const toStableDigest = (text: string) => {
    const code = normalizeCode(text);
    const cases = listCases(code);
    const known = cases.length === 1 ? undefined : cases.map(toDigest).find((other) => lists.findNumber(list, other) !== null);
    return known ?? toDigest(code);
  };
  const unformatted = lists.get(list)?.importedAt === undefined ? undefined : file.unformatted;
  // `S0041234` and `T0041234` can't both be the former `41234`, and neither is if the file still has that.
  const taken = new Set(unformatted === undefined ? [] : await mapAll(file.codes, foldCode));
  const findFormer = (plain: string) => {
    const number = taken.has(foldCode(plain)) ? null : lists.findNumber(list, toStableDigest(plain));
    taken.add(foldCode(plain));
    return number === null || lists.findAlias(number) !== null ? null : number;
  };
  return mapAll(file.codes.keys(), (index) => {
    const own = toStableDigest(file.codes[index]!);
    const plain = unformatted?.[index];
    const number = plain === undefined ? null : (lists.findNumber(list, own) ?? findFormer(plain));
    const digest = number === null ? own : lists.readDigest(number);
    // Until the update is finished, such a code stays as the list has it.
    return { digest, alias: !supports(engine.shop, 'codeAliases') ? digest : own };
  });
}

/** Returns the numbers of those `digestCodes` that a list has or has had, or null if there are no digests. */
export async function findCodeNumbers(list: string, digests: readonly CodeDigest[] | null, deps: HandlerDeps): Promise<number[] | null> {
  if (digests === null) return null;
  const numbers = await mapAll(digests, ({ digest }) => deps.engine.shop.lists.findNumber(list, digest));
  return numbers.filter((number) => number !== null);
}

/** Returns the fields of a command that stages these codes. */
export function toStageFields(codes: readonly CodeDigest[]): { digests: string; aliases?: string } {
  const [digests, aliases] = [codes.map(({ digest }) => digest).join(''), codes.map(({ alias }) => alias).join('')];
  return { digests, ...(aliases !== digests && { aliases }) };
}

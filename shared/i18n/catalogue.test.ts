import { readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { describe, expect, it } from 'vitest';
import type { NotSelling } from '../api/service';
import { LOGGED_COMMANDS } from '../commands';
import { PERMISSIONS } from '../constants';
import { listAlternatives } from '../testing/patterns';
import { withSlashes } from '../testing/platform';
import { CATALOGUES } from '.';
import { checkErrors } from './en/checkErrors';
import { gateErrors } from './en/gateErrors';
import { handInErrors } from './en/handInErrors';
import { saleErrors } from './en/saleErrors';
import { LANGUAGES } from './languages';
import { localized, MESSAGE_CODES, type MessageCode, toEnglish } from './messages';
import { ID_VALUES } from './names';

type Leaf = string | ((...values: never[]) => string);

/** Returns every text in a catalogue, keyed by its path, for example `sell.left`. */
function flattenTexts(node: unknown, prefix = ''): Map<string, Leaf> {
  if (typeof node === 'string' || typeof node === 'function') return new Map([[prefix, node as Leaf]]);
  return new Map(
    Object.entries(node as object).flatMap(([key, child]) => [...flattenTexts(child, prefix === '' ? key : `${prefix}.${key}`)]),
  );
}

/** Values that are easy to find in a text. */
const MARKERS = [7001, 7002, 7003, 7004, 7005, 7006, 7007];

/** Renders a text with `MARKERS` as its values. */
function render(text: Leaf): string {
  return typeof text === 'string' ? text : String(text(...(MARKERS.slice(0, text.length) as never[])));
}

/** The source files of the product, without tests. Each name is relative to the repository's root, with forward slashes. */
const SOURCES = ['main', 'renderer', 'shared'].flatMap((folder) => {
  const root = path.resolve(import.meta.dirname, '../..', folder);
  return readdirSync(root, { recursive: true, encoding: 'utf8' })
    .filter((name) => /(?<!\.test)\.tsx?$/.test(name))
    .map((name) => ({ name: `${folder}/${withSlashes(name)}`, source: readFileSync(path.join(root, name), 'utf8') }));
});

/** @throws Error if no name matches, because a check of no files would always pass */
function findSources(namePattern: RegExp) {
  const sources = SOURCES.filter(({ name }) => namePattern.test(name));
  if (sources.length === 0) throw new Error(`no source file matches ${namePattern}`);
  return sources;
}

function stripComments(source: string): string {
  return source.replace(/\/\*[\s\S]*?\*\//g, '').replace(/\/\/.*$/gm, '');
}

const englishTexts = flattenTexts(CATALOGUES.en);

/** Texts whose parameters are not plain numbers or strings. They are tested with real values below. */
const STRUCTURED_KEYS = new Set([
  'notSelling',
  'formatMessage',
  'openSales.what',
  'log.change',
  'errors.unknown_event',
  'errors.unknown_category',
  'errors.expired',
  'errors.passes_stopped',
  'errors.sold_out_but_lent',
  'errors.not_enough_but_lent',
  'errors.unable',
  'errors.fault',
  'errors.recover_asks',
  'errors.states_differ',
  'errors.logs_differ',
  'errors.logs_differ_here',
  'errors.logs_differed',
  'errors.other_log_sells',
  'errors.majority_away',
  'errors.vote_awaits_voters',
  'errors.still_joining',
  'errors.change_not_allowed',
  'errors.not_permitted',
  'errors.file_failed',
  'errors.page_not_taken',
  'errors.lost_perhaps',
  'errors.note_admitted_twice',
  'errors.note_admitted_invalid',
]);

/** The codes of messages that quote untranslated text. By convention, that text is their last parameter and is named `detail`. */
const CODES_WITH_DETAIL = findSources(/i18n\/en\/\w*[eE]rrors/)
  .flatMap(({ source }) => [...source.matchAll(/^ {2}(\w+): \([^)]*\bdetail: (?:LocalizedMessage \| )?string\)/gm)])
  .map(([, code]) => code as MessageCode);

describe.each(LANGUAGES.filter((language) => language !== 'en'))('messages in %s', (language) => {
  const texts = flattenTexts(CATALOGUES[language]);

  it('have the same keys as in English, and no empty texts', () => {
    expect([...texts.keys()].sort()).toEqual([...englishTexts.keys()].sort());
    for (const [key, text] of texts) if (typeof text === 'string') expect(text.trim(), key).not.toBe('');
  });

  it('show the same values as in English', () => {
    const findMarkers = (text: Leaf) => MARKERS.filter((marker) => render(text).includes(String(marker)));
    for (const [key, text] of englishTexts) {
      if (typeof text !== 'function' || STRUCTURED_KEYS.has(key)) continue;
      const translation = texts.get(key) as typeof text;
      expect(translation.length, key).toBe(text.length);
      expect(findMarkers(translation), key).toEqual(findMarkers(text));
    }
  });

  it('are translated if they are the kiosk’s messages', () => {
    const untranslated = [...texts].filter(
      ([key, text]) => key.startsWith('errors.') && !STRUCTURED_KEYS.has(key) && render(text) === render(englishTexts.get(key)!),
    );
    expect(untranslated.map(([key]) => key)).toEqual([]);
  });

  it('translate every message of the kiosk with all its values', () => {
    const { formatMessage } = CATALOGUES[language];
    const notSelling: NotSelling = { kind: 'no_majority', reached: 1, members: 3 };
    const [evening, later] = ['19:05:00', '20:05:00'];
    for (const [message, fragments] of [
      [localized('note_admitted_twice', 7, 'Gala', '4.1', 2, evening, 3, later), ['7', 'Gala', '4-1', '2 um 19:05:00', '3 um 20:05:00']],
      [localized('note_admitted_invalid', 7, 'Gala', '4.1', 2, evening), ['7', 'Gala', '4-1', 'Kiosk 2', '19:05:00']],
      [localized('unknown_event', 'opera', ['match', 'gala'], 3), []],
      [localized('unknown_category', 'match', 'vip', ['adult'], 0), ['match']],
      [localized('sold_out_but_lent', 'Gala', [3], 10), ['Gala', '3', '10']],
      [localized('not_enough_but_lent', 'Gala', 4, [2, 3], 10), ['Gala', '4', '2, 3', '10']],
      [localized('unable', 'sold', notSelling, 2), ['1', '3']],
      [localized('unable', 'changed', { kind: 'removed' }, 2), ['2']],
      [localized('unable', 'changed', { kind: 'stolen' }, 2), ['2']],
      [localized('unable', 'let_in', null, 2), []],
      [localized('unable', 'sold', { kind: 'stalled', faults: [{ kiosk: 3, kind: 'disk' }] }, 2), ['3']],
      [localized('fault', 3, 'link'), ['3']],
      [localized('lost_perhaps', localized('lost_payment', '4.1', '$36.00', 'card', '?', 'ann')), ['4-1', '$36.00', 'Karte']],
      [localized('unable', 'undone', { kind: 'problem', said: localized('too_old', 9) }, 2), ['9']],
      [localized('majority_away', [2, 3], 'stadium'), ['2, 3']],
      [localized('recover_asks', 'stadium', [{ id: 'gala', n: 25 }], [2, 3]), []],
      [localized('states_differ', 1, [2, 3]), ['1', '2', '3']],
      [localized('logs_differ', [2, 3]), ['2', '3']],
      [localized('logs_differ_here', [2, 3]), ['2', '3']],
      [localized('logs_differed', [2, 3]), ['2', '3']],
      [localized('other_log_sells', 7), ['7']],
      [localized('other_log_sells', 7, { kiosks: [2, 3], hasMajority: true, recovery: { time: evening } }), ['7', '2, 3', evening]],
      [localized('other_log_sells', 7, { kiosks: [2], hasMajority: false, recovery: null }), ['7', '2']],
      [localized('vote_awaits_voters', 4, [2, 3]), ['4', '2, 3']],
      [localized('still_joining', 4, 'contacting', '127.0.0.1:7404'), ['4', '127.0.0.1:7404']],
      [localized('still_joining', 4, 'catching_up', null), ['4']],
      [localized('file_failed', 'journal', '/data', 'ENOSPC'), ['/data', 'ENOSPC']],
      [localized('file_failed', 'history', '/data', 'EBADF'), ['/data', 'EBADF']],
      [localized('page_not_taken', 'office', localized('spooler_silent', 'ECONNREFUSED')), ['office', 'ECONNREFUSED']],
      ...(['add', 'remove', 'retire', 'leader', 'address'] as const).map(
        (kind) => [localized('change_not_allowed', kind, 5), ['5']] as const,
      ),
      ...PERMISSIONS.map((permission) => [localized('not_permitted', permission), []] as const),
      ...LOGGED_COMMANDS.map(({ refusalPhrase }) => [localized('expired', refusalPhrase), []] as const),
    ] as const) {
      const text = formatMessage(message);
      expect(text).not.toBe(toEnglish(message));
      expect(text).not.toContain('undefined');
      for (const fragment of fragments) expect(text, message.code).toContain(fragment);
    }
  });

  it('quote texts that can’t be translated', () => {
    const systemText = 'the cover is open';
    for (const code of CODES_WITH_DETAIL) {
      const { length } = CATALOGUES.en.errors[code];
      const text = CATALOGUES[language].formatMessage({ code, values: [...Array<string>(length - 1).fill('office'), systemText] });
      expect(text, code).toContain(`Meldung des Systems: „${systemText}“`);
    }
    for (const reason of ['not_taken', 'aborted'] as const)
      expect(CATALOGUES[language].print.reasons[reason](CATALOGUES[language].print.systemMessage(systemText))).toContain(`„${systemText}“`);
  });

  it('name the kiosk and the code for the phone', () => {
    expect(CATALOGUES[language].errorCode(3, 'not_enough')).toContain('Kiosk 3');
    for (const kiosk of [3, null]) expect(CATALOGUES[language].errorCode(kiosk, 'not_enough')).toContain('Code not_enough');
  });

  it('are translated if they have words', () => {
    const untranslated = [...texts].filter(
      ([key, text]) => typeof text === 'string' && text === englishTexts.get(key) && /[a-z]{4,}/.test(text),
    );
    // Skip the language's code, the name of the system theme, and words that are the same in both languages.
    const exemptKeyPattern = /^(languageCode|theme\.system|.*\.(kiosk|tickets?|status|region)$)/;
    expect(untranslated.map(([key]) => key).filter((key) => !exemptKeyPattern.test(key))).toEqual([]);
  });
});

function findHardCodedTexts(source: string): readonly string[] {
  const code = stripComments(source);
  const attributes = [...code.matchAll(/\b(?:aria-label|title|placeholder|alt|label|text)="([^"]*[A-Za-z]{2}[^"]*)"/g)];
  const textPattern = `([^<>{}()=;:]*[A-Za-z]{2,}[^<>{}()=;:]*)`;
  const children = [...code.matchAll(new RegExp(`(?<!=)>${textPattern}(?=</|\\{)|\\}${textPattern}(?=</)`, 'g'))];
  return [...attributes, ...children]
    .map(([, text, trailingText]) => (text ?? trailingText ?? '').trim())
    .filter((text) => text !== '' && !/^&\w+;$/.test(text));
}

describe('refusals', () => {
  it.each(LANGUAGES)('say what to do, in %s, after the reason', (language) => {
    // These are the lines of a hand-in's lists, and their headings.
    const isListed = (code: string) => code.startsWith('lost_') && code in handInErrors;
    // The message `unexpected` only quotes another text, so it has no remedy.
    const withoutRemedy = Object.entries(CATALOGUES[language].errors).filter(
      ([code, text]) => code !== 'unexpected' && !isListed(code) && !STRUCTURED_KEYS.has(`errors.${code}`) && !/[;:] \S/.test(render(text)),
    );
    expect(withoutRemedy.map(([code]) => code)).toEqual([]);
    for (const kind of ['add', 'remove', 'retire', 'leader', 'address'])
      expect(CATALOGUES[language].formatMessage(localized('change_not_allowed', kind as 'add', 4))).toMatch(/; \S|\(\S/);
  });
});

it("the client's messages name sales, holds and reserves as tickets do, and leave a request id as it is", () => {
  const codes = MESSAGE_CODES.filter((code) => !STRUCTURED_KEYS.has(`errors.${code}`));
  const texts = codes.map((code) => toEnglish({ code, values: Array(7).fill('6.1001') }));
  expect(texts.filter((text) => /\b(sales?|hold|reserve|void|reprint|write-off) 6\.1001/.test(text))).toEqual([]);
  expect(toEnglish(localized('unknown_yet', '6.1001'))).toMatch(/--id 6\.1001$/);
});

describe.each(LANGUAGES)('the window’s messages in %s', (language) => {
  const { errors, formatMessage } = CATALOGUES[language];
  const commandPattern = /write-off|add_kiosk|change (remove|address)|: (recover|void|clerk|shift) |status (lists|zeigt)|=N/;

  it('send nobody to the command line, except from the console', () => {
    const codes = Object.entries(errors)
      .filter(([, text]) => /command.line|Kommandozeile|npm run|quorum-kiosk/.test(String(text)))
      .map(([code]) => code);
    expect(codes).toEqual(['watch_by_client', 'operator_only']);
  });

  it('name no command', () => {
    const writeOffNeeded = localized('own_reserve_lost', '3-1');
    const plainMessages = Object.entries(errors)
      .filter(([code]) => !STRUCTURED_KEYS.has(`errors.${code}`))
      .map(([code]) => ({ code: code as MessageCode, values: [1, 2, 3, 4, 5, 6, 7] }));
    const texts = [
      ...plainMessages,
      localized('unable', 'sold', { kind: 'problem', said: writeOffNeeded }, 2),
      localized('majority_away', [2, 3], 'stadium'),
      localized('recover_asks', 'stadium', [{ id: 'gala', n: 25 }], [2, 3]),
      localized('states_differ', 1, [2, 3]),
      localized('vote_awaits_voters', 4, [2, 3]),
      localized('still_joining', 4, 'contacting', null),
      localized('change_not_allowed', 'add', 5),
    ].map(formatMessage);
    expect(texts.filter((text) => commandPattern.test(text))).toEqual([]);
    expect(toEnglish(writeOffNeeded)).toMatch(commandPattern);
  });
});

it('lists the values of messages that are ids, so that the window can name them', () => {
  /** These get names from the kiosk, as do the lines of a hand-in's lists. */
  const withNames = `below_sold event_imported group_too_small guests_other_date holds_lost holds_short list_event_past list_has_event
    list_in_use list_lacks_event list_places_lent list_places_short not_inside package_event_past package_not_for_event package_price_missing
    passes_choose_price passes_no_price passes_no_seats reserve_full reserve_quotas revalidated trivial_old_pin used_before`.split(/\s+/);
  const unlisted = Object.entries(CATALOGUES.en.errors).flatMap(([code, text]) => {
    if (withNames.includes(code) || (code.startsWith('lost_') && !(code in ID_VALUES))) return [];
    const [, parameters = ''] = /\(([^)]*)\)/.exec(String(text)) ?? [];
    const isUnlisted = (name: string, position: number) => /^(events?|clerk)$/.test(name) && !ID_VALUES[code as MessageCode]?.[position];
    return parameters.split(/,\s*/).some(isUnlisted) ? code : [];
  });
  expect(unlisted).toEqual([]);
});

/** Finds a count of 1 with a plural, or after "all". One word may stand between them, as in "1 Child tickets". */
const WRONG_PLURALS = {
  en: /\ball 1\b|\b1 (?:(?!(?:of|for|and|to|in)\b)\w+ )?(?:tickets|sales|events|codes|rows|lines|kiosks|guests|people|places|entries|records|slots|commands|scans|holds|prices|packages|lists|clerks|shifts|files|pages|refunds|messages|days|hours|minutes|are|have|were)\b/i,
  de: /\b[Aa]lle 1\b|(?<!von (?=1 haben))\b1 (?:(?!(?:von|für|und|bis|der|dieser)\s)\p{L}+ )?(?:Tickets|Verkäufen?|Veranstaltungen|Terminen?|Codes|Zeilen|Kiosken?|Gästen?|Personen|Plätze|Einträgen?|Befehle|Scans|Reservierungen|Preisen?|Paketen?|Listen|Schichten|Dateien|Seiten|Erstattungen|Meldungen|Tagen?|Stunden|Minuten|sind|haben|waren|wurden|liegen|kommen|fehlen)(?!\p{L})/u,
};
const ENGLISH_SOURCE = findSources(/i18n\/en\//).reduce((all, { source }) => all + source, '');

/** Reports whether a parameter of a text is a count. Every number is, unless it is a limit or identifies something. */
function isCount(key: string, parameter: string): boolean {
  if (!/^\w+$/.test(parameter) || /^(max|kiosk|slot|number|first|second|to)$/.test(parameter)) return false;
  return /^(n|count)$/.test(parameter) || new RegExp(`\\b${key.split('.').at(-1)}: \\([^)]*\\b${parameter}: number`).test(ENGLISH_SOURCE);
}

/** The texts that are only shown for two or more. */
const TEXTS_FOR_SEVERAL = new Set([
  'errors.site_full',
  'errors.package_too_large',
  'errors.number_ambiguous',
  'errors.export_crowded',
  'log.details',
  'packages.tooLarge',
  'packages.late',
  'ready.managers.several',
]);

describe.each(LANGUAGES)('the counts in %s', (language) => {
  it('have a singular', () => {
    const mistakes = [...flattenTexts(CATALOGUES[language])].flatMap(([key, text]) => {
      if (typeof text === 'string' || TEXTS_FOR_SEVERAL.has(key)) return [];
      const [, parameters = ''] = /\(([^)]*)\)/.exec(String(englishTexts.get(key))) ?? [];
      return parameters.split(/,\s*/).flatMap((parameter, position) => {
        if (!isCount(key, parameter)) return [];
        // Some texts take a count that is already formatted, and some take lists. A text is right if it is so for one type of count.
        const results = [1, '1'].flatMap((one) =>
          [7, [7, 8]].flatMap((other) => {
            try {
              return String(text(...(MARKERS.map((_, index) => (index === position ? one : other)) as never[])));
            } catch {
              return [];
            }
          }),
        );
        return results.every((result) => WRONG_PLURALS[language].test(result))
          ? results.slice(0, 1).map((first) => `${key}: ${first}`)
          : [];
      });
    });
    expect(mistakes).toEqual([]);
  });
});

describe.each(LANGUAGES)('the screens in %s', (language) => {
  const { nav, events, gate } = CATALOGUES[language];
  const texts = flattenTexts(CATALOGUES[language]);

  it('have the name of their tab', () => {
    for (const [screen, name] of Object.entries(nav)) expect(texts.get(`${screen}.title`) ?? name, screen).toBe(name);
  });

  it('have different words for the gate, its state, its mode and its choice of events', () => {
    const names = [nav.gate, events.phases.doors_open, gate.modes.in, gate.events];
    expect(new Set(names.map((name) => name.split(' ')[0])).size).toBe(names.length);
  });
});

describe('components', () => {
  const components = findSources(/^renderer\/.*\.tsx$/);

  it('the check finds texts between tags and in attributes', () => {
    expect(findHardCodedTexts('<p>Sold out</p>')).toEqual(['Sold out']);
    expect(findHardCodedTexts('<input aria-label="Go to slot" className="field" />')).toEqual(['Go to slot']);
    expect(findHardCodedTexts('<p>\n  Only {n} left\n</p>')).toEqual(['Only', 'left']);
    expect(findHardCodedTexts('<p className="x">{messages.sell.left(3)}</p> // Sold out')).toEqual([]);
  });

  it('have no refusals of their own, which would lack a code', () => {
    for (const { name, source } of components) {
      if (!name.endsWith('/errors.tsx')) expect(source, name).not.toMatch(/messages\.errorCode\(/);
      // A component that renders an alert must also show the error's code. A mistake in a field has none.
      const hasAlert = /role=(?:"alert"|\{[^}]*'alert')|<StatusLine tone="bad"/.test(source);
      if (hasAlert && !/\/(Notice|layout|fields)\.tsx$/.test(name)) expect(source, name).toMatch(/<Error(Text|Code) /);
    }
  });

  it('have no texts of their own', () => {
    expect(components.length).toBeGreaterThan(40);
    expect(components.flatMap(({ name, source }) => findHardCodedTexts(source).map((text) => `${name}: ${text}`))).toEqual([]);
  });
});

describe('main', () => {
  /** The folders whose errors can reach the window. Errors on the command line or at start-up are for the operator, and stay in English. */
  const folders = [
    'main/core/tickets',
    'main/core/tickets/(events|sales|money|gate|reserves|site|handIn|collections)',
    'main/core/tickets/(events|sales|money|gate|clerks|reserves|site)/commands',
    'main/io/history',
    'main/io/driver',
    'main/io/printing',
    'main/reports',
    'main/reports/(events|sales|money|gate|site|exports)',
    'main/service/status',
    'main/service/requests',
    'main/service/requests/(events|sales|money|gate|clerks|site|handIn)',
    'main/app/kiosk',
    'main/app/routes',
    'main/app/window',
    'main/app/window/(ipc|print|setup)',
  ];
  /** The files whose messages never reach a window, because they are for the operator, a developer or the command-line client. */
  const operatorFilePattern = /^(admit|doubts|exit|index|failStop|kioskMode|links|startAtLogin|metrics|pages|(page|thread)Watchdog)\.ts$/;
  const files = [...folders.map((folder) => `${folder}/[^/]+`), 'main/io/site/ticketCode.ts']
    .flatMap(listAlternatives)
    .flatMap((pattern) => findSources(new RegExp(`^${pattern}$`)))
    .filter(({ name }) => !operatorFilePattern.test(path.basename(name)));

  function findMessages(source: string): readonly string[] {
    const code = stripComments(source).replace(/\$\{[^}]*\}/g, '…');
    return [...code.matchAll(/(?:new Error\(|\bmessage: |\bdetail: )\s*(['"`][^'"`]*[a-z]{2,} [^'"`]*)/g)].map(([, text]) => text!);
  }

  it('the check finds messages', () => {
    expect(findMessages("throw new Error('sign in first');")).toEqual(["'sign in first"]);
    expect(findMessages(`return { ok: false, message: \`there is no \${x}\` }`)).toEqual(['`there is no …']);
    expect(findMessages("throw appError('tickets_hidden'); // new Error('sign in first')")).toEqual([]);
  });

  it('uses every message', () => {
    const allSources = SOURCES.flatMap(({ name, source }) => (/i18n\/\w+\/\w*[eE]rrors\.ts$/.test(name) ? [] : source)).join('\n');
    // Stored responses may still have these.
    const stored = ['repeatable', 'pay_in', 'pay_out', 'float', 'closing', 'edits', 'payment', 'perhaps'].map((name) => `lost_${name}`);
    expect(Object.keys(CATALOGUES.en.errors).filter((code) => !allSources.includes(`'${code}'`))).toEqual(stored);
  });

  it('only quotes other texts in these messages', () => {
    const callPattern = new RegExp(`\\b(?:localized|messageFields|appError)\\(\\s*'(${CODES_WITH_DETAIL.join('|')})'`, 'g');
    const matches = findSources(/^main\//).flatMap(({ name, source }) =>
      [...source.matchAll(callPattern)].map(([, code]) => `${name.replace('main/', '')}: ${code}`),
    );
    expect(matches.sort()).toEqual([
      'app/routes/router.ts: misunderstood',
      'app/routes/router.ts: misunderstood',
      'core/engine/apply.ts: entry_failed',
      'core/engine/proposals/door.ts: misunderstood',
      'io/printing/cups.ts: spooler_silent',
      'io/printing/drivers.ts: page_not_taken',
      'io/printing/drivers.ts: page_not_taken',
      'io/storage/errors.ts: data_impossible',
      // Errors that only prevent a start are for the operator, and are written in English where they occur.
      'io/storage/errors.ts: unexpected',
      'maintenance/operator/backup.ts: backup_failed',
      'maintenance/operator/newSite.ts: backup_not_verified',
      'maintenance/operator/newSite.ts: restore_failed',
      'maintenance/operator/newSite.ts: restore_failed',
      'maintenance/operator/openHandIn.ts: backup_not_verified',
      'maintenance/operator/openHandIn.ts: backup_not_verified',
    ]);
  });

  it('only stops a running kiosk with messages from the list', () => {
    // Only these files may throw plain-text errors. They do so only at start-up, when the kiosk refuses to start or skips damaged data.
    const matches = findSources(/^main\/io\/storage\/[^/]+$/).filter(({ source }) => /new StorageError\(\s*'\w+',\s*['`]/.test(source));
    expect(matches.map(({ name }) => path.basename(name))).toEqual([
      'highWaterMark.ts',
      'journal.ts',
      'ledgerFile.ts',
      'lock.ts',
      'store.ts',
    ]);
  });

  it('uses codes for all messages on the screen', () => {
    expect(files.length).toBeGreaterThan(40);
    const matches = files.flatMap(({ name, source }) => findMessages(source).map((text) => `${name}: ${text}`));
    expect(matches).toEqual([]);
  });
});

describe.each(LANGUAGES)('the texts for a clerk in %s', (language) => {
  const SECTIONS =
    /^(common|pinReset|passList|checks|sell|cart|comps|payment|result|holds|reserve|sales|refunds|voiding|replacing|gate|print|shift|signIn|clerkMenu|approval|actions|openSales|state)\./;
  const PROTOCOL_WORDS =
    /\b(majority|quorum(?! kiosk)|leader|leads|members?|ballot|slot|votes?|commit\w*|log)\b|mehrheit|hauptkiosk|mitglied|stimmberechtigt|protokoll\b/i;
  /** The refusals that a clerk meets at the counter and at the gate. */
  const CODES = [
    ...Object.keys({ ...saleErrors, ...gateErrors, ...checkErrors }),
    ...['no_reserve_here', 'sold_and_unsure', 'cancelling', 'not_committed', 'outcome_forgotten', 'passes_need_majority'],
  ];

  it('show no sale, hold or reserve as a decimal', () => {
    const catalogue = CATALOGUES[language];
    const texts = [...flattenTexts(catalogue)].flatMap(([key, text]) => {
      if (typeof text === 'string' || STRUCTURED_KEYS.has(key)) return [];
      const values = Array<never>(text.length).fill('6.1001' as never);
      return key.startsWith('errors.') ? catalogue.formatMessage({ code: key.slice(7) as MessageCode, values }) : String(text(...values));
    });
    const findIds = (id: string) =>
      texts.filter((text) => new RegExp(`(sale|release hold|reserve|verkauf|reservierung|vorrat) ${id}`, 'i').test(text));
    expect(findIds('6\\.1001')).toEqual([]);
    expect(findIds('6-1001').length).toBeGreaterThan(50);
  });

  it('call a price a price, except where the client names its option', () => {
    const texts = [...flattenTexts(CATALOGUES[language])].filter(([key]) => !STRUCTURED_KEYS.has(key));
    const keys = texts.filter(([, text]) => /[ck]ategor/i.test(render(text))).map(([key]) => key);
    expect(keys.filter((key) => key !== 'errors.unknown_category' && key !== 'errors.category_twice')).toEqual([]);
  });

  it('use no word of the protocol', () => {
    const catalogue = CATALOGUES[language];
    const texts = [...flattenTexts(catalogue)]
      .filter(([key]) => (SECTIONS.test(key) || CODES.includes(key.replace(/^errors\./, ''))) && !STRUCTURED_KEYS.has(key))
      .map(([, text]) => render(text));
    const causes = (['no_majority', 'electing'] as const).map((kind) => catalogue.notSelling({ kind, reached: 1, members: 3 }, 1));
    expect([...texts, ...causes].filter((text) => PROTOCOL_WORDS.test(text))).toEqual([]);
  });
});

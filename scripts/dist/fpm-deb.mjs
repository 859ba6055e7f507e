#!/usr/bin/env node
// A stand-in for fpm that electron-builder can call: it takes the same arguments, and builds the .deb with dpkg-deb. It is needed
// because fpm is available from neither npm nor apt, which may be the only sources that a build machine can reach.
import { execFileSync } from 'node:child_process';
import { appendFileSync, chmodSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import os from 'node:os';
import path from 'node:path';

/** @type {Record<string, string>} */
const COMPRESSIONS = { gz: 'gzip', xz: 'xz', zst: 'zstd', zstd: 'zstd', none: 'none' };

/** @param {readonly string[]} args */
function readArguments(args) {
  /** @type {Record<string, string>} */
  const options = {};
  /** @type {Record<'depends' | 'recommends' | 'sources', string[]>} */
  const lists = { depends: [], recommends: [], sources: [] };
  const rest = [...args];
  const nextArg = () => rest.shift() ?? '';
  while (rest.length > 0) {
    const arg = nextArg();
    if (arg === '--force' || arg === '--debug') continue;
    if (arg === '-d' || arg === '--depends') lists.depends.push(nextArg());
    else if (arg === '--deb-recommends') lists.recommends.push(nextArg());
    else if (arg.startsWith('-')) options[arg.replace(/^-+/, '')] = nextArg();
    else lists.sources.push(arg);
  }
  if (options.t !== 'deb' || options.s !== 'dir') throw new Error(`only -s dir -t deb is understood, not -s ${options.s} -t ${options.t}`);
  return { options, ...lists };
}

/**
 * @param {readonly string[]} sources
 * @param {string} root
 */
function copySources(sources, root) {
  for (const source of sources) {
    const separatorIndex = source.lastIndexOf('=');
    const from = source.slice(0, separatorIndex);
    const to = path.join(root, source.slice(separatorIndex + 1));
    const isFolder = from.endsWith('/');
    mkdirSync(isFolder ? to : path.dirname(to), { recursive: true });
    execFileSync('cp', ['-a', '--no-preserve=ownership', isFolder ? `${from}.` : from, to]);
  }
  execFileSync('chmod', ['-R', 'u+rwX,go+rX,go-w', root]);
}

/**
 * @param {ReturnType<typeof readArguments>} parsed
 * @param {string} root
 */
function formatControl({ options, depends, recommends }, root) {
  const installedKib = Number(execFileSync('du', ['-sk', root], { encoding: 'utf8' }).split('\t')[0]);
  const [summary, ...descriptionLines] = (options.description ?? options.name ?? '').trim().split('\n');
  const fields = [
    `Package: ${options.name}`,
    `Version: ${options.version}${options.iteration ? `-${options.iteration}` : ''}`,
    `Architecture: ${options.architecture}`,
    `Maintainer: ${options.maintainer}`,
    `Installed-Size: ${installedKib}`,
    `Priority: ${options['deb-priority'] ?? 'optional'}`,
    `Section: ${options.category ?? 'default'}`,
    depends.length > 0 ? `Depends: ${depends.join(', ')}` : null,
    recommends.length > 0 ? `Recommends: ${recommends.join(', ')}` : null,
    options.url ? `Homepage: ${options.url}` : null,
    `Description: ${summary}`,
    ...descriptionLines.map((line) => ` ${line.trim() || '.'}`),
  ];
  return `${fields.filter((field) => field !== null).join('\n')}\n`;
}

/** Returns the contents of the package's md5sums file, which `dpkg --verify` uses. @param {string} root */
function computeChecksums(root) {
  const list = execFileSync('find', ['.', '-path', './DEBIAN', '-prune', '-o', '-type', 'f', '-exec', 'md5sum', '{}', '+'], {
    cwd: root,
    encoding: 'utf8',
    maxBuffer: 64 * 1024 * 1024,
  });
  return list.replaceAll('  ./', '  ');
}

/**
 * Writes electron-builder's script as a Debian maintainer script. dpkg calls such a script for many actions, so a guard is added that skips
 * all but those in `actions`.
 * @param {string} target
 * @param {string | undefined} source
 * @param {readonly string[]} actions
 */
function writeMaintainerScript(target, source, actions) {
  if (source === undefined) return;
  const script = readFileSync(source, 'utf8').replace(/^#!.*\n/, '');
  writeFileSync(target, `#!/bin/bash\ncase "$1" in ${actions.join('|')}) ;; *) exit 0 ;; esac\n${script}`);
  chmodSync(target, 0o755);
}

const parsed = readArguments(process.argv.slice(2));
const root = mkdtempSync(path.join(os.tmpdir(), 'qk-deb-'));
try {
  copySources(parsed.sources, root);
  const controlText = formatControl(parsed, root);
  const controlFolder = path.join(root, 'DEBIAN');
  mkdirSync(controlFolder, { mode: 0o755 });
  writeFileSync(path.join(controlFolder, 'control'), controlText);
  writeFileSync(path.join(controlFolder, 'md5sums'), computeChecksums(root));
  writeMaintainerScript(path.join(controlFolder, 'postinst'), parsed.options['after-install'], [
    'configure',
    'abort-upgrade',
    'abort-remove',
  ]);
  // Always make the sandbox helper setuid. electron-builder's script does so only if root can't create user namespaces, but a system may
  // allow them for root and deny them to other users.
  appendFileSync(path.join(controlFolder, 'postinst'), `\nchmod 4755 /opt/${parsed.options.name}/chrome-sandbox\n`);
  // Don't run the removal script on an upgrade: it would delete the app's symbolic link, which the new version needs.
  writeMaintainerScript(path.join(controlFolder, 'postrm'), parsed.options['after-remove'], ['remove', 'disappear', 'abort-install']);
  const compression = COMPRESSIONS[parsed.options['deb-compression'] ?? 'xz'] ?? 'xz';
  execFileSync('dpkg-deb', ['--root-owner-group', `-Z${compression}`, '--build', root, String(parsed.options.package)], {
    stdio: 'inherit',
  });
} finally {
  rmSync(root, { recursive: true, force: true });
}

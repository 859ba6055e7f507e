import { createHmac, randomBytes } from 'node:crypto';
import type { KioskId } from '../../../shared/ballot';
import { LIST_DIGEST_LENGTH, LIST_ID_LENGTH } from '../../../shared/domain/gate/lists';
import type { Message } from '../../core/formats/messages';
import type { ShopReader } from '../../core/tickets';
import { sha256 } from '../../lib/hash';
import { SerialQueue } from '../../lib/serialQueue';
import { readListKeys, writeListKeys } from '../site/keyFiles';

const KEY_BYTES = 32;

export interface ListKeysDeps {
  readonly siteFolder: string;
  readonly self: KioskId;
  readonly lists: () => ShopReader['lists'];
  /** Reports whether this kiosk's own applied log has revoked its key. A peer's word is not enough, because it may be a thief's. */
  readonly isRetired: () => boolean;
  /** Returns the linked kiosks that have reported that they have a list's key. */
  readonly listHolders: (list: string) => readonly KioskId[];
  /** Reports whether every other kiosk of the site has reported that it lacks a list's key. */
  readonly doOthersLack: (list: string) => boolean;
  readonly send: (to: KioskId, message: Message) => void;
  readonly onChange: () => void;
  readonly log: (line: string) => void;
}

/**
 * The keys of the guest lists. The log has only digests that are made with them, so a list is erased by deleting its key. A key is therefore
 * kept in one file beside the kiosk's own keys, outside the data folder, and travels only over the links, to kiosks that ask for it.
 */
export class ListKeys {
  /** The keys in hexadecimal, by the ids of their lists. */
  private readonly keys: Map<string, string>;
  private readonly writes = new SerialQueue();
  private isSaveDue = false;
  private announcedIds = '';

  constructor(private readonly deps: ListKeysDeps) {
    this.keys = new Map(readListKeys(deps.siteFolder, deps.self).map((key) => [deriveListId(key), key]));
  }

  /** The ids of the lists whose codes this kiosk can check. */
  get ids(): string[] {
    return this.deps.lists().current.flatMap(({ id }) => (this.keys.has(id) ? id : []));
  }

  /** Reports whether this kiosk lacks a list's key, and no linked kiosk is about to send it. */
  isOutOfReach(list: string): boolean {
    return !this.keys.has(list) && this.deps.listHolders(list).length === 0;
  }

  /** Reports whether no kiosk has a list's key, as after a restore. No gate can admit anybody through such a list. */
  isLost(list: string): boolean {
    return !this.keys.has(list) && this.deps.doOthersLack(list);
  }

  /** Returns the function that makes the digests of a list's normalized codes, or null if this kiosk lacks the key. */
  findDigester(list: string): ((code: string) => string) | null {
    const key = this.keys.get(list);
    if (key === undefined) return null;
    const bytes = Buffer.from(key, 'hex');
    return (code) => createHmac('sha256', bytes).update(code).digest('base64url').slice(0, LIST_DIGEST_LENGTH);
  }

  /** Makes the key of a new list, and resolves with the list's id once the key is durable. @throws the system's error */
  async create(): Promise<string> {
    const key = randomBytes(KEY_BYTES).toString('hex');
    this.keys.set(deriveListId(key), key);
    await this.save();
    return deriveListId(key);
  }

  /**
   * Deletes the keys of erased lists, and asks for those that are missing. A retired kiosk deletes all, because it will hear of no erasing.
   * Call it regularly, and when a list or a report has changed.
   */
  tick(): void {
    const { lists, isRetired, listHolders, send, onChange, log } = this.deps;
    const known = isRetired() ? [...this.keys.keys()].map((id) => ({ id, erased: true })) : lists().all;
    for (const { id, erased } of known) {
      if (erased) this.isSaveDue = this.keys.delete(id) || this.isSaveDue;
      else if (!this.keys.has(id)) for (const holder of listHolders(id)) send(holder, { t: 'list-key-request', list: id });
    }
    const ids = this.ids.join();
    if (ids !== this.announcedIds) onChange();
    this.announcedIds = ids;
    if (!this.isSaveDue) return;
    this.isSaveDue = false;
    this.save().catch(({ message }: Error) => {
      log(`the keys of the guest lists can't be saved: ${message}`);
      this.isSaveDue = true;
    });
  }

  /** Handles a message about keys and returns true. Returns false for any other message. */
  onMessage(from: KioskId, message: Message): boolean {
    const isCurrent = (id: string) => this.deps.lists().current.some((list) => list.id === id);
    if (message.t === 'list-key-request') {
      const key = this.keys.get(message.list);
      if (key !== undefined && isCurrent(message.list)) this.deps.send(from, { t: 'list-key', key });
      return true;
    }
    if (message.t !== 'list-key') return false;
    const id = deriveListId(message.key);
    if (this.keys.has(id) || !isCurrent(id)) return true;
    this.keys.set(id, message.key);
    this.isSaveDue = true;
    this.tick();
    return true;
  }

  /** Resolves once the keys of erased lists are gone from the disk. @throws the system's error */
  deleteErased(): Promise<void> {
    this.tick();
    return this.save();
  }

  /** Resolves when the writes so far have ended. */
  flush(): Promise<void> {
    return this.writes.run(() => Promise.resolve());
  }

  private save(): Promise<void> {
    return this.writes.run(() => writeListKeys(this.deps.siteFolder, this.deps.self, [...this.keys.values()]));
  }
}

function deriveListId(key: string): string {
  return sha256(`list ${key}`).slice(0, LIST_ID_LENGTH);
}

import { readFileSync } from 'node:fs';
import { DEFAULT_SETTINGS } from '../../shared/constants';
import { type Settings, settingsSchema } from '../../shared/settings';
import { writeDurably } from '../storage/files';

/** The window's settings in their own file. If it can't be read, the defaults count. */
export class SettingsFile {
  private current: Settings;
  private writing: Promise<void> = Promise.resolve();
  private readonly listeners: (() => void)[] = [];

  constructor(
    private readonly file: string,
    private readonly log: (line: string) => void,
    private readonly defaults: Settings = DEFAULT_SETTINGS,
  ) {
    this.current = this.read();
  }

  get(): Settings {
    return this.current;
  }

  /** Called after each change. */
  subscribe(listener: () => void): void {
    this.listeners.push(listener);
  }

  /** Resolves when the settings are saved, or the error is logged. The window uses them in both cases. */
  set(settings: Settings): Promise<void> {
    this.current = settings;
    for (const listener of this.listeners) listener();
    this.writing = this.writing.then(() => this.write(settings));
    return this.writing;
  }

  private read(): Settings {
    try {
      // An older program knew fewer settings.
      const parsed = settingsSchema.safeParse({ ...this.defaults, ...JSON.parse(readFileSync(this.file, 'utf8')) });
      if (parsed.success) return parsed.data;
      this.log(`${this.file} holds no settings of this version; using the defaults`);
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code !== 'ENOENT') this.log(`${this.file} can't be read: ${(error as Error).message}`);
    }
    return this.defaults;
  }

  private async write(settings: Settings): Promise<void> {
    try {
      await writeDurably(this.file, JSON.stringify(settings));
    } catch (error) {
      this.log(`could not write the settings to ${this.file}: ${(error as Error).message}`);
    }
  }
}

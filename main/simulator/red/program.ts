import path from 'node:path';
import { compileFunction } from 'node:vm';
import { build, type Plugin, type Rolldown } from 'vite';

/** A source file as CommonJS. An imported module would stay in memory for good, so it is run as a function. */
interface Module {
  readonly source: string | null;
  /** The names of modules and packages. */
  readonly imports: readonly string[];
  readonly run: (exports: object, require: (name: string) => unknown) => void;
}

/** An entry point with all that it imports, of which copies with some other source files can be loaded. */
export class Program {
  /** The exports of the packages, which are the test's own, and of the modules that have been loaded without any change. */
  private readonly shared = new Map<string, object>();
  /** The name of each source file's module. */
  private readonly names: ReadonlyMap<string | null, string>;

  private constructor(
    private readonly entry: string,
    private readonly modules: ReadonlyMap<string, Module>,
  ) {
    this.names = new Map([...modules].map(([name, { source }]) => [source, name]));
  }

  /** @param entry an absolute path */
  static async build(entry: string): Promise<Program> {
    const chunks = await bundle(entry, { preserveModules: true });
    return new Program(entry, new Map(chunks.map((chunk) => [chunk.fileName, toModule(chunk)])));
  }

  /** Returns the exports of the entry point, with these texts in place of the files at these absolute paths. */
  async load(sources: ReadonlyMap<string, string>): Promise<unknown> {
    const modules = new Map(this.modules);
    const changed = new Set<string>();
    for (const [file, text] of sources) {
      const name = this.names.get(file);
      if (name === undefined) throw new Error(`${this.entry} does not use ${file}`);
      modules.set(name, await this.compile(file, text));
      changed.add(name);
    }
    // The loop also visits the names that it adds.
    for (const name of changed) for (const [importer, { imports }] of modules) if (imports.includes(name)) changed.add(importer);
    for (const name of [...modules.values()].flatMap(({ imports }) => imports))
      if (!modules.has(name) && !this.shared.has(name)) this.shared.set(name, await import(name));

    const own = new Map<string, object>();
    const require = (name: string): object => {
      const loaded = changed.has(name) ? own : this.shared;
      if (!loaded.has(name)) {
        const exports = {};
        loaded.set(name, exports);
        modules.get(name)!.run(exports, (id) => require(id.startsWith('.') ? path.posix.join(name, '..', id) : id));
      }
      return loaded.get(name)!;
    };
    return require(this.names.get(this.entry)!);
  }

  /** Compiles one file, so that it imports the program's modules by their names. */
  private async compile(file: string, text: string): Promise<Module> {
    const { names } = this;
    const plugin: Plugin = {
      name: 'patch',
      enforce: 'pre',
      load: (id) => (id === file ? text : null),
      async resolveId(id, importer) {
        const resolved = await this.resolve(id, importer);
        const name = resolved === null || resolved.id === file ? undefined : names.get(resolved.id);
        return name === undefined ? resolved : { id: name, external: true };
      },
    };
    return toModule((await bundle(file, {}, [plugin]))[0]!);
  }
}

async function bundle(entry: string, options: Rolldown.OutputOptions, plugins: Plugin[] = []): Promise<Rolldown.OutputChunk[]> {
  const { output } = (await build({
    configFile: false,
    logLevel: 'error',
    plugins,
    build: {
      ssr: entry,
      write: false,
      target: 'esnext',
      rolldownOptions: {
        // A module then depends on the files that declare what it imports, and not on all that an `index.ts` lists beside them.
        treeshake: { moduleSideEffects: false },
        // A patch may change a constant.
        optimization: { inlineConst: false },
        output: { format: 'cjs', exports: 'named', ...options },
      },
    },
  })) as Rolldown.RolldownOutput;
  return output.filter((file) => file.type === 'chunk');
}

function toModule({ facadeModuleId, imports, code }: Rolldown.OutputChunk): Module {
  return { source: facadeModuleId, imports, run: compileFunction(`'use strict';${code}`, ['exports', 'require']) as Module['run'] };
}

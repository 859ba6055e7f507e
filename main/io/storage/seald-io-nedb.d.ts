/** The module through which NeDB reaches the file system. Only the parts that `nedbStorage.ts` replaces are declared. */
declare module '@seald-io/nedb/lib/storage.js' {
  const storage: {
    appendFileAsync(file: string, text: string): Promise<void>;
    ensureDatafileIntegrityAsync(file: string): Promise<void>;
    readFileStream: unknown;
    readFileAsync(file: string): Promise<string>;
    crashSafeWriteFileLinesAsync(file: string, lines: readonly string[]): Promise<void>;
  };
  export default storage;
}

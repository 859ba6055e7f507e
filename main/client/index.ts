import { endWith } from '../program';
import { runClient } from '../cli/client';

/** The program `npm run client`. */
void endWith(runClient(process.argv.slice(2)));

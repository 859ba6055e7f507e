import type { Socket } from 'node:net';
import type tls from 'node:tls';
import { encodeChainRecord } from '../../main/mesh/meteredTls';
import type { LinkKeys } from '../../main/mesh/tls';

const EMPTY_RECORD = encodeChainRecord([]);
const HEADER_BYTES = 5;

/** Makes a TLS server exchange chains of enrolments before the handshake, as a kiosk does. Returns the server. */
export function poseAsKiosk<S extends tls.Server>(server: S, { chain }: LinkKeys): S {
  const [startTls] = server.listeners('connection');
  return server.removeAllListeners('connection').on('connection', (socket: Socket) => {
    const onReadable = () => {
      const bytes: Buffer | null = socket.read();
      if (bytes === null) return;
      const length = bytes[0] === EMPTY_RECORD[0] ? HEADER_BYTES + bytes.readUInt16BE(HEADER_BYTES - 2) : 0;
      socket.off('readable', onReadable).unshift(bytes.subarray(length));
      if (length > 0) socket.write(encodeChainRecord(chain));
      startTls!.call(server, socket);
    };
    socket.on('error', () => socket.destroy()).on('readable', onReadable);
  });
}

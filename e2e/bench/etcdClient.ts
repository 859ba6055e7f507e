import http2 from 'node:http2';
import type { Socket } from 'node:net';

/** Encodes an etcdserverpb.PutRequest: gRPC's five-byte header, followed by the protobuf fields 1 (key) and 2 (value). */
function encodePutRequest(key: string, value: string): Buffer {
  const encodeField = (number: number, text: string) => {
    const bytes = Buffer.from(text);
    return [Buffer.from([(number << 3) | 2, ...encodeVarint(bytes.length)]), bytes];
  };
  const message = Buffer.concat([...encodeField(1, key), ...encodeField(2, value)]);
  const header = Buffer.alloc(5);
  header.writeUInt32BE(message.length, 1);
  return Buffer.concat([header, message]);
}

function encodeVarint(value: number): number[] {
  return value < 0x80 ? [value] : [(value & 0x7f) | 0x80, ...encodeVarint(value >>> 7)];
}

const GRPC_OK = '0';
const REQUEST_HEADERS = { ':method': 'POST', ':path': '/etcdserverpb.KV/Put', 'content-type': 'application/grpc', te: 'trailers' };

/** A minimal etcd client on Node's HTTP/2. The gRPC library would use twice the processor time, leaving less for the servers. */
export class EtcdClient {
  private readonly session: http2.ClientHttp2Session;

  constructor(socket: Socket) {
    this.session = http2.connect('http://etcd', { createConnection: () => socket });
    // Calls in progress report the error themselves.
    this.session.on('error', () => {});
  }

  /** Stores a value, and reports whether it was committed. */
  put(key: string, value: string): Promise<boolean> {
    return new Promise((resolve) => {
      if (this.session.closed || this.session.destroyed) {
        resolve(false);
        return;
      }
      const call = this.session.request(REQUEST_HEADERS);
      let status = '';
      for (const event of ['response', 'trailers'])
        call.on(event, (headers) => {
          status = String(headers['grpc-status'] ?? status);
        });
      call.on('error', () => {});
      call.on('close', () => resolve(status === GRPC_OK));
      call.resume();
      call.end(encodePutRequest(key, value));
    });
  }

  close(): void {
    this.session.destroy();
  }
}

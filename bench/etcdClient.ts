import http2 from 'node:http2';

/** Encodes an etcdserverpb.PutRequest: gRPC's five-byte header, followed by the protobuf fields 1 (key) and 2 (value). */
function putRequest(key: string, value: string): Buffer {
  const field = (number: number, text: string) => {
    const bytes = Buffer.from(text);
    return [Buffer.from([(number << 3) | 2, ...varint(bytes.length)]), bytes];
  };
  const message = Buffer.concat([...field(1, key), ...field(2, value)]);
  const head = Buffer.alloc(5);
  head.writeUInt32BE(message.length, 1);
  return Buffer.concat([head, message]);
}

function varint(value: number): number[] {
  return value < 0x80 ? [value] : [(value & 0x7f) | 0x80, ...varint(value >>> 7)];
}

const OK = '0';
const REQUEST = { ':method': 'POST', ':path': '/etcdserverpb.KV/Put', 'content-type': 'application/grpc', te: 'trailers' };

/** A minimal etcd client on Node's HTTP/2. The gRPC library would use twice the processor time, leaving less for the servers. */
export class EtcdClient {
  private readonly session: http2.ClientHttp2Session;

  constructor(address: string) {
    this.session = http2.connect(address);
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
      const call = this.session.request(REQUEST);
      let status = '';
      for (const event of ['response', 'trailers'])
        call.on(event, (headers) => {
          status = String(headers['grpc-status'] ?? status);
        });
      call.on('error', () => {});
      call.on('close', () => resolve(status === OK));
      call.resume();
      call.end(putRequest(key, value));
    });
  }

  close(): void {
    this.session.destroy();
  }
}

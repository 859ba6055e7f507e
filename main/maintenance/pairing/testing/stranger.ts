import { once } from 'node:events';
import tls from 'node:tls';
import { COMMANDS_VERSION, PROTOCOL_VERSION } from '../../../../shared/constants';
import { type LinkKeys, PAIRING_PROTOCOL, tlsOptions } from '../../../io/mesh/tls';
import { derivePublicKeys, generateKeys } from '../../../io/site/keys';
import { Channel, type JoinRequest, parseCode, proofSchema } from '../protocol';

/** A machine that is not a kiosk, and that plays the joiner's part by hand. */
export class Stranger {
  private constructor(
    readonly keys: LinkKeys,
    /** A valid request for this machine's keys. */
    readonly request: JoinRequest,
  ) {}

  static async create(): Promise<Stranger> {
    const { createCertificate } = await import('../../../io/site/certificate');
    const keys = generateKeys();
    const { signing } = derivePublicKeys(keys);
    const request = { name: null, signing, ports: [7499], protocol: PROTOCOL_VERSION, supports: COMMANDS_VERSION, site: null };
    return new Stranger({ link: keys.link, certificate: await createCertificate(keys.link) }, request);
  }

  /** Opens a pairing connection. `localAddress` is the loopback address that it comes from. @throws if the handshake fails */
  async connect(port: number, host = '127.0.0.1', localAddress = '127.0.0.1'): Promise<Channel> {
    const options = { host, port, localAddress, ALPNProtocols: [PAIRING_PROTOCOL], ...tlsOptions(this.keys) };
    const socket = tls.connect(options);
    await once(socket, 'secureConnect');
    return new Channel(socket);
  }

  /** Connects, sends the proof of a code, and waits for the answer. If that is not a proof, the channel is closed. */
  async prove(code: string, ...address: Parameters<Stranger['connect']>): Promise<Channel> {
    const channel = await this.connect(...address);
    channel.send({ proof: channel.prove('joiner', parseCode(code)!) });
    await channel.read(proofSchema);
    return channel;
  }
}

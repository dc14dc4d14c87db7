/**
 * A fake kubelet on loopback, whose containers print nothing and succeed. With it, logs, exec, attach, cp and
 * port-forward work or fail as a whole, and kubectl does not try a second protocol because of a missing node.
 */
import { once } from 'node:events'
import { readFileSync } from 'node:fs'
import type { IncomingMessage } from 'node:http'
import { createServer, type Server } from 'node:https'
import type { AddressInfo } from 'node:net'
import type { Duplex } from 'node:stream'
import { LOOPBACK } from '../../support/free-port.ts'

/** It borrows the certificate in the cluster's folder, because kube-apiserver does not verify that of a kubelet. */
export async function startKubelet(folder: string): Promise<Server> {
  const tls = { cert: readFileSync(`${folder}/apiserver.crt`), key: readFileSync(`${folder}/apiserver.key`) }
  const server = createServer(tls, (_, response) => response.end()).on('upgrade', acceptConnection)
  await once(server.listen(0, LOOPBACK), 'listening')
  return server
}

/** The status of a node that has this kubelet. */
export const buildNodeStatus = (kubelet: Server) => ({
  addresses: [{ type: 'InternalIP', address: LOOPBACK }],
  daemonEndpoints: { kubeletEndpoint: { Port: (kubelet.address() as AddressInfo).port } },
})

function acceptConnection({ headers, headersDistinct }: IncomingMessage, socket: Duplex): void {
  socket.on('error', () => {})
  // Kubelets of these versions do not speak the WebSocket protocol of kubectl. kube-apiserver translates it to SPDY.
  if (!headers.upgrade?.startsWith('SPDY')) return void socket.end('HTTP/1.1 400 Bad Request\r\n\r\n')
  const protocol = headersDistinct['x-stream-protocol-version']?.find(name => !name.startsWith('v5'))
  const lines = ['HTTP/1.1 101 Switching Protocols', 'Connection: Upgrade', 'Upgrade: SPDY/3.1']
  socket.write([...lines, `X-Stream-Protocol-Version: ${protocol}`, '', ''].join('\r\n'))
  closeEachStream(socket)
}

const FRAME_HEADER_LENGTH = 8
const SYN_STREAM = 0x80030001
const SYN_REPLY_WITH_FIN = Buffer.from('8003000201', 'hex')
/** The headers of all frames are one zlib stream. */
const ZLIB_HEADER = Buffer.from('7801', 'hex')
/** An uncompressed block with a header count of zero, and an empty block that flushes it. */
const NO_HEADERS = Buffer.from('000400fbff00000000000000ffff', 'hex')

/** Accepts each SPDY stream and closes it in the same frame. An empty error stream means that the command succeeded. */
function closeEachStream(socket: Duplex): void {
  let received = Buffer.alloc(0)
  let prefix = ZLIB_HEADER
  socket.on('data', (chunk: Buffer) => {
    received = Buffer.concat([received, chunk])
    while (received.length >= FRAME_HEADER_LENGTH) {
      const end = FRAME_HEADER_LENGTH + received.readUIntBE(5, 3)
      if (received.length < end) return
      if (received.readUInt32BE(0) === SYN_STREAM) {
        const streamId = received.subarray(FRAME_HEADER_LENGTH, FRAME_HEADER_LENGTH + 4)
        const payload = Buffer.concat([streamId, prefix, NO_HEADERS])
        socket.write(Buffer.concat([SYN_REPLY_WITH_FIN, Buffer.from([0, 0, payload.length]), payload]))
        prefix = Buffer.alloc(0)
      }
      received = received.subarray(end)
    }
  })
}

import { once } from 'node:events'
import { type AddressInfo, createServer } from 'node:net'

/** The only address on which servers of the tests listen. */
export const LOOPBACK = '127.0.0.1'

export async function findFreePort(): Promise<number> {
  const server = createServer().listen(0, LOOPBACK)
  await once(server, 'listening')
  const { port } = server.address() as AddressInfo
  await once(server.close(), 'close')
  return port
}

import { once } from 'node:events'
import { createServer, type Server } from 'node:net'

/** The only address on which servers of the tests listen. */
export const LOOPBACK = '127.0.0.1'

/** Linux, macOS and Windows take the ports of outgoing connections and of `listen(0)` from 32768 or above. */
const PORTS = { first: 20_000, last: 32_000 }

/**
 * A port that stays free until a server binds it, which takes kube-apiserver seconds. The system does not hand it out, and
 * other test processes skip it, because this one listens on the next port until it ends.
 */
export async function findFreePort(): Promise<number> {
  for (let port = PORTS.first; port < PORTS.last; port += 2) {
    const lock = await tryListening(port + 1)
    const probe = lock && (await tryListening(port))
    if (!probe) continue
    await once(probe.close(), 'close')
    return port
  }
  throw new Error(`No port from ${PORTS.first} to ${PORTS.last} is free.`)
}

async function tryListening(port: number): Promise<Server | undefined> {
  const server = createServer(socket => socket.destroy())
  try {
    await once(server.listen(port, LOOPBACK), 'listening')
    return server.unref()
  } catch {
    return undefined
  }
}

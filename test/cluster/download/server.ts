/** A chart repository, an OCI registry and plain files on one port of the loopback interface. */
import { createHash } from 'node:crypto'
import { once } from 'node:events'
import { createServer, type IncomingMessage, type ServerResponse } from 'node:http'
import type { AddressInfo } from 'node:net'
import { onTestFinished } from 'vitest'

export const digestOf = (content: Buffer | string): string =>
  `sha256:${createHash('sha256').update(content).digest('hex')}`

const MANIFEST_TYPE = 'application/vnd.oci.image.manifest.v1+json'

type Route = Buffer | string | ((request: IncomingMessage, response: ServerResponse) => void)

export type Server = Awaited<ReturnType<typeof startServer>>

export async function startServer() {
  /** By path, or by the first folder of the path. */
  const routes = new Map<string, Route>()
  const requests: string[] = []
  const settings = { login: '' }
  const server = createServer((request, response) => {
    const [path = ''] = (request.url ?? '').split('?')
    requests.push(path)
    const route = routes.get(path) ?? routes.get(`/${path.split('/')[1]}/`)
    if (settings.login && request.headers.authorization !== `Basic ${btoa(settings.login)}`)
      response.writeHead(401, { 'WWW-Authenticate': 'Basic realm="charts"' }).end()
    else if (route === undefined) response.writeHead(404).end()
    else if (typeof route === 'function') route(request, response)
    else response.writeHead(200, headersOf(path, route)).end(route)
  })
  await once(server.listen(0, '127.0.0.1'), 'listening')
  onTestFinished(() => {
    server.closeAllConnections()
    server.close()
  })
  const host = `127.0.0.1:${(server.address() as AddressInfo).port}`
  const versionsByChart: Record<string, { name: string; version: string; digest: string; urls: string[] }[]> = {}

  /** Adds the chart to the repository and to the registry, and returns the digest of its manifest. */
  function publish(name: string, version: string, archive: Buffer): string {
    const file = `${name}-${version}.tgz`
    const versions = [
      ...(versionsByChart[name] ?? []),
      { name, version, digest: digestOf(archive).slice(7), urls: [file] },
    ]
    versionsByChart[name] = versions
    routes.set(`/charts/${file}`, archive)
    routes.set('/charts/index.yaml', JSON.stringify({ apiVersion: 'v1', entries: versionsByChart }))

    const addBlob = (mediaType: string, content: Buffer) => {
      routes.set(`/v2/charts/${name}/blobs/${digestOf(content)}`, content)
      return { mediaType, digest: digestOf(content), size: content.length }
    }
    const manifest = JSON.stringify({
      schemaVersion: 2,
      config: addBlob('application/vnd.cncf.helm.config.v1+json', Buffer.from(JSON.stringify({ name, version }))),
      layers: [addBlob('application/vnd.cncf.helm.chart.content.v1.tar+gzip', archive)],
    })
    for (const reference of [version.replace('+', '_'), 'latest', digestOf(manifest)])
      routes.set(`/v2/charts/${name}/manifests/${reference}`, manifest)
    routes.set(
      `/v2/charts/${name}/tags/list`,
      JSON.stringify({ tags: versions.map(entry => entry.version.replace('+', '_')) }),
    )
    return digestOf(manifest)
  }

  const url = `http://${host}`
  return { url, repository: `${url}/charts`, registry: `oci://${host}/charts`, routes, requests, settings, publish }
}

const headersOf = (path: string, content: Buffer | string) => ({
  'Content-Length': Buffer.byteLength(content),
  ...(path.includes('/manifests/') && { 'Content-Type': MANIFEST_TYPE, 'Docker-Content-Digest': digestOf(content) }),
})

/** Gets a chart with the installed Helm. */
import { mkdirSync, readdirSync } from 'node:fs'
import { join } from 'node:path'
import type { RemoteChart } from '../../api/download.ts'
import { INPUT_LIMITS } from '../../base/limits.ts'
import { readRegularFile, TooLargeError } from '../files/read-file.ts'
import { type Isolation, RenderError, runToolIsolated } from '../targets/run-tool.ts'
import { isDigest } from './source.ts'
import type { EntryFiles } from './store.ts'
import { unpackChart } from './unpack.ts'
import { validateRemoteChart } from './validate.ts'

export async function downloadChart(chart: RemoteChart, isolation: Isolation): Promise<EntryFiles> {
  validateRemoteChart(chart)
  const destination = join(isolation.cwd, 'archive')
  mkdirSync(destination)
  const helm = createHelm(isolation)
  const pull = chart.repository.startsWith('oci://') ? pullFromRegistry : pullFromRepository
  await pull(chart, helm, ['pull', `--destination=${destination}`])
  const files = unpackChart(readArchive(destination))
  for (const content of files.values()) isolation.countBytes?.(content.length)
  return files
}

type Helm = (args: readonly string[]) => Promise<string>

function createHelm(isolation: Isolation): Helm {
  const { cwd } = isolation
  const env = {
    // An index can name a chart with any scheme, for which Helm would start a plugin.
    HELM_PLUGINS: join(cwd, 'no-plugins'),
    // The user's own caches stay as they are.
    HELM_CACHE_HOME: join(cwd, 'cache'),
    HELM_REPOSITORY_CACHE: join(cwd, 'cache', 'repository'),
    HELM_CONTENT_CACHE: join(cwd, 'cache', 'content'),
    HELM_DEBUG: undefined,
  }
  return async args => String(await runToolIsolated('helm', args, { ...isolation, env }))
}

/**
 * Pulls a chart from an HTTP repository. If the user has run "helm repo add" for it, that alias is used, because Helm
 * only then applies the stored credentials and certificates.
 */
async function pullFromRepository(chart: RemoteChart, helm: Helm, pull: readonly string[]): Promise<void> {
  const { repository, name, version } = chart
  const alias = await findAlias(repository, helm)
  if (alias === undefined) {
    // With the user's repositories, Helm would look for the archive in the index of each one.
    await helm([...pull, `--version=${version}`, '--repository-config=none.yaml', `--repo=${repository}`, '--', name])
    return
  }
  await helm(['repo', 'update', '--', alias])
  await helm([...pull, `--version=${version}`, '--', `${alias}/${name}`])
}

async function findAlias(repository: string, helm: Helm): Promise<string | undefined> {
  try {
    const added: { name: string; url: string }[] = JSON.parse(await helm(['repo', 'list', '--output=json']))
    return added.find(({ url }) => url.replace(/\/+$/, '') === repository)?.name
  } catch {
    // Helm 3 fails if the user has no repositories. Any other reason also stops the pull.
    return undefined
  }
}

/**
 * Pulls a chart from an OCI registry. Retries with plain HTTP for localhost, and with a range for a partial version.
 */
async function pullFromRegistry(chart: RemoteChart, helm: Helm, pull: readonly string[]): Promise<void> {
  const { repository, version } = chart
  try {
    await helm([...pull, ...referenceArguments(chart)])
  } catch (error) {
    const details = error instanceof RenderError ? error.details : ''
    if (
      details.includes('HTTP response to HTTPS client') &&
      isLoopbackRegistry(repository) &&
      !pull.includes(PLAIN_HTTP)
    )
      return pullFromRegistry(chart, helm, [...pull, PLAIN_HTTP])
    // Helm takes "1.2" for a tag. In Flux, it can also be a range.
    if (details.includes('not found') && /^v?\d+(?:\.\d+)?$/.test(version))
      return pullFromRegistry({ ...chart, version: `${version}.x` }, helm, pull)
    if (details.includes('improper constraint'))
      throw new Error('Helm cannot download a tag that is not a version. Use a version, a range or a digest.')
    throw error
  }
}

const PLAIN_HTTP = '--plain-http'

export const isLoopbackRegistry = (repository: string): boolean =>
  /^oci:\/\/(?:localhost|127(?:\.(?:25[0-5]|2[0-4]\d|1?\d?\d)){3}|\[::1\])(?::\d+)?(?:\/|$)/.test(repository)

/** Returns Helm's arguments for an OCI reference. OCI tags write a version's "+" as "_", but Helm expects the "+". */
function referenceArguments({ repository, name, version }: RemoteChart): string[] {
  const reference = `${repository}/${name}`
  if (isDigest(version)) return ['--', `${reference}@${version}`]
  return [`--version=${version.replaceAll('_', '+')}`, '--', reference]
}

/** The server chooses the name of the file. */
function readArchive(destination: string): Uint8Array {
  const [name] = readdirSync(destination)
  if (name === undefined) throw new Error('Helm wrote no archive.')
  try {
    return readRegularFile(join(destination, name), INPUT_LIMITS.charts.archiveBytes)
  } catch (error) {
    throw error instanceof TooLargeError ? new Error(`The archive is not read, because ${error.message}.`) : error
  }
}

import { CONFIG_FILE, type Config } from '../config/config.ts'
import { compileIgnore } from '../config/ignore.ts'
import { readConfig } from '../config/read-config.ts'
import { ruleIds } from '../rules/index.ts'
import { pathOf } from '../workspace/kustomize/kustomization.ts'

export interface ConfigurationFile {
  /** In the encoding of the client. */
  uri: string
  config: Config
  /** Whether it excludes a file from all checks. */
  ignores(uri: string): boolean
}

export type FindConfiguration = (uri: string) => ConfigurationFile | undefined

/** Reads the configurations among listed files, for folders that only the client can read. The nearest one applies to a file. */
export async function readConfigurations(
  uris: readonly string[],
  read: (uri: string) => Promise<unknown>,
): Promise<FindConfiguration> {
  const all: (ConfigurationFile & { folder: string })[] = []
  for (const uri of uris.filter(one => one.endsWith(`/${CONFIG_FILE}`))) {
    const text = await read(uri).catch(() => undefined)
    if (typeof text !== 'string') continue
    const { config } = readConfig({ uri, text }, ruleIds)
    const folder = uri.slice(0, -CONFIG_FILE.length)
    const isIgnored = compileIgnore(config.ignore ?? [])
    all.push({ uri, folder, config, ignores: file => isIgnored(pathOf(file.slice(folder.length))) })
  }
  all.sort((a, b) => b.folder.length - a.folder.length)
  return uri => all.find(({ folder }) => uri.startsWith(folder))
}

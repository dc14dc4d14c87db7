/** Follows a local chart through helm package and helm push to the command that installs it from the registry. */

import { fileNameOfPath } from '../../base/file-names.ts'
import { parseArguments } from './flags.ts'
import type { PackagedChart, Run } from './programs.ts'
import type { Scope } from './scope.ts'
import { toAbsoluteInShell } from './variables.ts'

const readField = (text: string, key: string): string | undefined =>
  [...text.matchAll(/^(\w+): *["']?([\w.+-]+)/gm)].find(([, name]) => name === key)?.[2]

const readVersionFlag = (words: readonly string[], { symbols }: Scope): string | undefined =>
  parseArguments(words, symbols).flags.findLast(({ name }) => name === 'version')?.value

/** Lists the charts whose commands have certainly run if the current command does, the latest first. */
const listCertain = ({ packaged }: Run, { guards }: Scope): PackagedChart[] =>
  packaged
    .filter(chart =>
      chart.guards.every(({ fork, arm }, at) => fork.key === guards[at]?.fork.key && arm === guards[at]?.arm),
    )
    .reverse()

export function notePackage(words: readonly string[], run: Run, scope: Scope): void {
  for (const word of words.filter((_, at) => !/^(?:-d|--destination)$/.test(words[at - 1] ?? ''))) {
    const folder = scope.symbols.withDefaults(toAbsoluteInShell(word, scope))
    const text = run.paths.findFile(`${folder}/Chart.yaml`)?.text() ?? ''
    const name = readField(text, 'name')
    const version = readVersionFlag(words, scope) ?? readField(text, 'version') ?? ''
    if (name) run.packaged.push({ folder, name, version, guards: scope.guards })
  }
}

export function notePush(words: readonly string[], run: Run, scope: Scope): void {
  const { symbols } = scope
  const registry = words.map(word => symbols.withDefaults(word)).find(word => word.startsWith('oci://'))
  const archive = fileNameOfPath(symbols.withDefaults(words.find(word => word.endsWith('.tgz')) ?? ''))
  if (!registry) return
  const named = listCertain(run, scope).filter(({ name }) => fitsArchive(archive, name))
  for (const chart of named.filter(each => !each.pushed).slice(0, 1)) {
    const url = `${registry.replace(/\/$/, '')}/${chart.name}`
    run.packaged.push({ ...chart, pushed: { url, archive }, guards: scope.guards })
  }
}

const fitsArchive = (archive: string, name: string): boolean =>
  archive === '*.tgz' || (archive.startsWith(name) && /^(?:-v?[\d\ue010]|-?\*)/.test(archive.slice(name.length)))

/** Replaces the address of a chart that this run has pushed with its folder. Any other version stays remote. */
export function withLocalChart(words: readonly string[], run: Run, scope: Scope): readonly string[] {
  const charts = listCertain(run, scope)
  if (charts.length === 0) return words
  const { symbols } = scope
  const flag = readVersionFlag(words, scope)
  return words.map(word => {
    const [, url, tag = flag] = /^(oci:.*?)(?::([^:/]+))?$/s.exec(symbols.withDefaults(word)) ?? []
    if (url === undefined) return word
    const wanted = tag && symbols.withDefaults(tag)
    const isWanted = ({ name, version, pushed }: PackagedChart): boolean =>
      // Without a version, Helm takes the latest one that is not a prerelease.
      wanted
        ? wanted === symbols.withDefaults(version) || pushed?.archive === `${name}-${wanted}.tgz`
        : !version.includes('-')
    return charts.find(chart => chart.pushed?.url === url && isWanted(chart))?.folder ?? word
  })
}

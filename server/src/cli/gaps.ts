/** What could not be built, on standard error, because no rule has seen it. */
import { existsSync } from 'node:fs'
import { resolve } from 'node:path'
import { DISPLAY_LIMITS } from '../base/limits.ts'
import { runSync } from '../base/task.ts'
import { allDeployments } from '../features/query/deployments.ts'
import type { Deployment } from '../workspace/deployment.ts'
import { type Gap, nameOf } from '../workspace/kustomize/resource.ts'
import type { OpenGroup } from './group.ts'
import type { Terminal } from './terminal.ts'

interface Note {
  name: string
  reason: string
  advice?: string | undefined
}

/** The deployments that a command is about. Charts are rendered for this. */
export const deploymentsFor = ({ snapshot, options, deployment }: OpenGroup): Deployment[] =>
  runSync(allDeployments(snapshot, options)).filter(
    ({ path }) => deployment === undefined || snapshot.nameOf(path) === deployment,
  )

/** The first gap of the first deployments. A repository can have a hundred charts. */
export function reportGaps(groups: readonly OpenGroup[], { cwd, err }: Terminal): void {
  const all = groups.flatMap(group => deploymentsFor(group).map(one => notesOn(one, group, cwd)))
  const shown = all.flatMap(notes => notes.slice(0, 1)).slice(0, DISPLAY_LIMITS.names)
  for (const { name, reason, advice = '' } of shown) err(`whichrule: ${name} is incomplete without ${reason}.${advice}`)
  const others = all.flat().length - shown.length
  if (others > 0)
    err(`whichrule: "whichrule deployments" also lists ${others === 1 ? '1 more gap' : `${others} more gaps`}.`)
}

/** An answer names its gaps, but not the option that closes one: a base that exists, and is not among the files. */
export function reportMissingBases(groups: readonly OpenGroup[], { cwd, err }: Terminal): void {
  const notes = groups.flatMap(group =>
    runSync(group.snapshot.deployments()).deployed.flatMap(one => notesOn(one, group, cwd)),
  )
  const first = notes.find(({ advice }) => advice?.endsWith(' instead.'))
  if (first) err(`whichrule: ${first.name} is incomplete without ${first.reason}.${first.advice}`)
}

/** Nothing is reported about the kustomizations and templates that were only read because they are around the files. */
function notesOn(deployment: Deployment, { snapshot, group }: OpenGroup, cwd: string): Note[] {
  const { path, source, resources, files } = deployment
  const unchecked = [...group.unchecked].filter(file => files.has(file.path))
  const own = source === 'kustomization' ? snapshot.project().kustomizationAt(path)?.object.uri : undefined
  if ([...group.unchecked].some(({ uri }) => uri === own)) return []
  const isAround = ({ template }: Gap) =>
    template !== undefined && unchecked.some(file => file.path.includes('templates/') && file.text() === template)
  const name = snapshot.nameOf(path)
  const external = own === undefined ? undefined : ` To let kubectl build it, use --kustomize ${name} --external.`
  const adviceFor = ({ missing }: Gap): string | undefined => {
    if (missing === undefined) return external
    const exists = own !== undefined && existsSync(resolve(cwd, missing))
    return exists ? ` To include them, use --kustomize ${name} instead.` : undefined
  }
  const gaps = deployment.gaps.flatMap(gap =>
    isAround(gap) ? [] : { name, reason: gap.reason, advice: adviceFor(gap) },
  )
  const changed = resources.find(
    ({ object, optional }) =>
      object.changedBy !== undefined && optional === undefined && snapshot.reader.policyOf(object),
  )?.object
  const changes = changed
    ? [{ name, reason: `some changes to ${changed.kind} ${nameOf(changed).name}`, advice: external }]
    : []
  return [...new Map(gaps.map(gap => [gap.reason, gap])).values(), ...changes]
}

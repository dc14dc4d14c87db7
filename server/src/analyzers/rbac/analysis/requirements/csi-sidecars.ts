/** Derives the required permissions of a standard CSI sidecar from its image, version and flags. */

import { readPodTexts } from '../../../../cluster/read-containers.ts'
import { expandVariable, hasKubeconfig, parseGoBool, readFlags } from '../../../../cluster/read-flags.ts'
import { SIDECARS, type Sidecar, type SidecarNeed, type SidecarSettings } from './csi-sidecar-table.ts'
import type { ContainerContext, Program } from './program.ts'
import type { Requirement } from './requirement.ts'

/** NAME:vMAJOR.MINOR.PATCH in any registry. A rebuild such as "-eks-1" counts, and a prerelease does not. */
const IMAGE = /(?:^|\/)([a-z-]+):v?(\d+\.\d+\.\d+)(?:[-_](?!alpha|beta|rc)[\w.-]+)?(?:@[\w:]+)?$/

/**
 * Recognizes a CSI sidecar by its image, and returns the permissions that its version and flags need. A container with
 * a kubeconfig is skipped, because it does not use the pod's service account.
 */
export function findCsiSidecar(context: ContainerContext): Program | undefined {
  const { container, workload } = context
  const [, name = '', version = ''] = IMAGE.exec(container.text('image')) ?? []
  const sidecar = SIDECARS.find(({ images }) => images.includes(name))
  if (!sidecar || !hasRelease(sidecar, version) || hasKubeconfig(container)) return undefined
  const settings = readSettings(context)
  const needs = sidecar.needs.filter(need => appliesToVersion(need, version) && (need.when?.(settings) ?? true))
  return {
    name: `${sidecar.images[0]} ${parseVersion(version)[0]}`,
    path: [...container.path, 'image'],
    requirements: needs.flatMap(need => toRequirements(need, workload.namespace)),
  }
}

const parseVersion = (version: string): number[] => version.split('.').map(Number)

function hasRelease({ releases }: Sidecar, version: string): boolean {
  const [major = 0, minor = 0] = parseVersion(version)
  const minors = releases[major]
  return minors !== undefined && minors[0] <= minor && minor <= minors[1]
}

const appliesToVersion = ({ since, before }: SidecarNeed, version: string): boolean =>
  (since === undefined || isAtLeast(version, since)) && (before === undefined || !isAtLeast(version, before))

function isAtLeast(version: string, minimum: string): boolean {
  const numbers = parseVersion(version)
  const differences = parseVersion(minimum).map((number, i) => (numbers[i] ?? 0) - number)
  return (differences.find(difference => difference !== 0) ?? 0) >= 0
}

const toRequirements = ({ rules, isInOwnNamespace, consequence, source }: SidecarNeed, namespace: string) =>
  rules.map((rule): Requirement => ({ rule, scope: isInOwnNamespace ? { namespace } : 'cluster', consequence, source }))

/**
 * Reads a sidecar's flags and feature gates. If a flag is repeated, the last value wins. Repeated --feature-gates flags
 * are merged.
 */
function readSettings(context: ContainerContext): SidecarSettings {
  const { container, workload, version } = context
  const flags = readFlags(container)
  const flagsNamed = (name: string) => flags.filter(flag => flag.name.replace(/^--?/, '') === name)
  const expand = (text: string) => expandVariable(text.replace(/["']/g, ''), container, workload.namespace)
  return {
    flag(name, byDefault) {
      const flag = flagsNamed(name).at(-1)
      return flag ? parseGoBool(expand(flag.value ?? 'true')) : byDefault
    },
    integer(name, byDefault) {
      const flag = flagsNamed(name).at(-1)
      if (!flag) return byDefault
      const text = expand(flag.value ?? flag.nextWord) ?? ''
      return /^-?\d+$/.test(text) ? Number(text) : undefined
    },
    gate(name, byDefault) {
      const lists = flagsNamed('feature-gates').map(({ value, nextWord }) => expand(value ?? nextWord))
      if (lists.includes(undefined)) return undefined
      const entry = lists.flatMap(list => list?.split(',') ?? []).findLast(item => item.startsWith(`${name}=`))
      return entry === undefined ? byDefault : parseGoBool(entry.slice(name.length + 1))
    },
    attaches: () => isAttachRequired(context),
    workloadKind: workload.kind,
    kubernetes: version,
  }
}

/**
 * Checks whether the workload's CSIDriver requires attaching. If the workload names no CSIDriver, all CSIDrivers must
 * require it. Without any CSIDriver, attaching is the default.
 */
function isAttachRequired({ workload, cluster }: ContainerContext): boolean {
  const { drivers } = cluster()
  const texts = readPodTexts(workload).containers.flatMap(container => container.texts)
  const words = new Set(texts.flatMap(({ text }) => text.split(/[\s="'/]/)))
  const named = drivers.filter(({ name }) => words.has(name))
  return (named.length > 0 ? named : drivers).every(driver => driver.isAttachRequired)
}

/** Reads from a workload's flags whether its program elects a leader, and where. */
import type { StructReader } from '../objects/struct-reader.ts'
import type { Path } from '../yaml/path.ts'
import { readPodSpec } from './read-pod-storage.ts'
import type { Workload } from './workload.ts'

export interface Election {
  /** The flag that switches it on, without a value: "--leader-elect". */
  flag: string
  /** The item of `command` or `args` that has the flag. */
  path: Path
  /** The namespace of the lock. */
  namespace: string
}

interface Flag {
  /** With its dashes. */
  name: string
  /** What follows "="; undefined if the flag is bare. */
  value: string | undefined
  nextWord: string
  path: Path
}

const ELECTION_FLAG = /^--?(?:leader-elect|leader-election|enable-leader-election)$/
const NAMESPACE_FLAG = /^--?leader-elect[a-z-]*-namespace$/
const KUBECONFIG_FLAG = /kube-?config/i

/** What Go's strconv.ParseBool reads as true. */
const TRUE_VALUES = ['1', 't', 'T', 'true', 'TRUE', 'True']

/** Lists the elections that the pods run with their service account. With a kubeconfig, they may be another user. */
export function readElections(workload: Workload): Election[] {
  const spec = readPodSpec(workload)
  const containers = [...spec.structs('containers'), ...spec.structs('initContainers')]
  const elections = containers.flatMap(container => readElection(container, workload.namespace) ?? [])
  return elections.length > 0 && containers.some(hasKubeconfig) ? [] : elections
}

/** Returns the election of a container, if its namespace is known. Of repeated flags, the last one counts. */
function readElection(container: StructReader, podNamespace: string): Election | undefined {
  const flags = readFlags(container)
  const electionFlag = flags.findLast(({ name }) => ELECTION_FLAG.test(name))
  if (!electionFlag || !TRUE_VALUES.includes(electionFlag.value ?? 'true')) return undefined
  const namespaceFlag = flags.findLast(({ name }) => NAMESPACE_FLAG.test(name))
  const writtenNamespace = namespaceFlag?.value ?? namespaceFlag?.nextWord
  const namespace = writtenNamespace ? expandVariable(writtenNamespace, container, podNamespace) : podNamespace
  return namespace ? { flag: electionFlag.name, path: electionFlag.path, namespace } : undefined
}

/** Lists the flags in `command` and `args`, also those in a command line for a shell. */
function readFlags(container: StructReader): Flag[] {
  const words = ['command', 'args'].flatMap(key =>
    container
      .texts(key)
      .flatMap((text, index) => text.split(/\s+/).map(word => ({ word, path: [...container.path, key, index] }))),
  )
  return words.flatMap(({ word, path }, index) => {
    const [name = '', value] = word.split('=')
    return name.startsWith('-') ? [{ name, value, nextWord: words[index + 1]?.word ?? '', path }] : []
  })
}

/** Replaces "$(NAME)" with the value of that variable; undefined if the container does not show it. */
function expandVariable(text: string, container: StructReader, podNamespace: string): string | undefined {
  if (!text.includes('$')) return text
  const variable = container.structs('env').findLast(entry => `$(${entry.text('name')})` === text)
  const fieldPath = variable?.struct('valueFrom')?.struct('fieldRef')?.text('fieldPath')
  return fieldPath === 'metadata.namespace' ? podNamespace : variable?.text('value')
}

const hasKubeconfig = (container: StructReader): boolean =>
  readFlags(container).some(({ name }) => KUBECONFIG_FLAG.test(name)) ||
  container.structs('env').some(variable => variable.text('name') === 'KUBECONFIG')

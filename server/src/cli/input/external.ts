/** Runs kubectl or Helm for --external and --context. Their output is modeled as a virtual file. */

import { resolve } from 'node:path'
import type { CheckOptions } from '../../api/problem.ts'
import type { Target } from '../../config/targets.ts'
import type { ChartReader } from '../../node/files/chart-files.ts'
import { runUninterrupted } from '../../node/files/uninterrupted.ts'
import { type ClusterQuestion, readCluster } from '../../node/targets/cluster.ts'
import { runHelm, runKustomize } from '../../node/targets/external.ts'
import { RenderError } from '../../node/targets/run-tool.ts'
import { maskSetArgument, toReleaseOptions } from '../../workspace/charts/chart-target.ts'
import { describeRelease } from '../../workspace/charts/describe-release.ts'
import type { SourceFile } from '../../workspace/files/source-file.ts'
import { CommandError } from '../arguments/command.ts'
import type { Terminal } from '../terminal/terminal.ts'
import { listKustomizationFiles } from './build-files.ts'
import { findSourcesOverMemory } from './memory.ts'
import { formatTargetOption, type NamedTarget } from './target.ts'
import { loadChartOrThrow } from './target-files.ts'
import type { TextFile } from './text-file.ts'

type Output = Pick<TextFile, 'uri' | 'text'> & Pick<SourceFile, 'cluster' | 'outputOf'>

/**
 * Returns the output of Helm or kubectl, or the objects of a live cluster (`target.context`), as a read-only virtual
 * file.
 */
export async function readExternalTarget(
  target: NamedTarget,
  options: CheckOptions,
  reader: ChartReader,
  terminal: Terminal,
  question: ClusterQuestion,
): Promise<TextFile & Output> {
  if (target.context === undefined) requireInside(target, reader, terminal.cwd)
  try {
    const output = await runUninterrupted(() => run(target, options, reader, terminal, question))
    const reason = findSourcesOverMemory([output]).get(output)
    if (reason !== undefined) throw new RenderError(`${reason}.`)
    return { ...output, path: undefined, byteOrderMark: false, writable: false }
  } catch (error) {
    if (error instanceof RenderError)
      throw new CommandError(`${formatTargetOption(target)}: ${error.message}`, error.details)
    throw error
  }
}

/**
 * Throws if the target uses a file that may not be read. This is checked first, because kubectl and Helm follow any
 * link and any base.
 */
function requireInside(target: NamedTarget, reader: ChartReader, cwd: string): void {
  const { outside: boundaryErrors, helm, kustomize = '', values = [] } = target
  const refuse = (uri: string, reason: string) =>
    new CommandError(`${formatTargetOption(target)}: ${uri} cannot be read: ${reason}.`)
  for (const uri of [helm ?? kustomize, ...values]) {
    const problem = boundaryErrors?.get(uri) ?? reader.checkPath(resolve(cwd, uri), resolve(cwd, uri))
    if (problem) throw refuse(uri, problem.message)
  }
  const files = helm === undefined ? listKustomizationFiles(kustomize, reader, cwd).others : reader.filesIn(helm)
  for (const { uri, unreadReason } of files) if (unreadReason !== undefined) throw refuse(uri, unreadReason)
}

/** Runs `kubectl kustomize` or `helm template`, or reads the live cluster, and returns the output as a virtual file. */
async function run(
  target: Target,
  options: CheckOptions,
  reader: ChartReader,
  { cwd, err, fail }: Terminal,
  question: ClusterQuestion,
) {
  const { name, kustomize, helm, context = '', values = [], set = [], apiVersions: apis = [] } = target
  const { kubernetesVersion, namespace = 'default' } = toReleaseOptions(options)
  if (kustomize !== undefined) {
    const outputOf = { name: name ?? kustomize, assumptions: [] }
    return { uri: `<kubectl kustomize ${kustomize || '.'}>`, text: await runKustomize(kustomize, cwd), outputOf }
  }
  if (helm !== undefined) {
    const { chart } = loadChartOrThrow(helm, reader)
    const release = { name: target.release ?? chart.name, namespace, kubernetesVersion, values, set, apis }
    const outputOf = {
      name: name ?? helm,
      namespace,
      assumptions: [
        describeRelease(
          chart,
          values,
          set.map(text => maskSetArgument(text)),
          release,
        ),
      ],
    }
    return { uri: `<helm template ${helm || '.'}>`, text: await runHelm(helm, release, cwd), outputOf }
  }
  const {
    text,
    unread: readErrors,
    omissions,
    cluster,
  } = await readCluster(context, {
    ...question,
    namespaces: [options.namespace, ...(question.namespaces ?? [])],
  })
  for (const problem of readErrors)
    fail(`--context ${context}: some objects could not be read, so questions that need them have no answer.`, problem)
  for (const omission of omissions) err(`whichrule: --context ${context}: ${omission}.`)
  const uri = `cluster ${context}`
  return { uri, text, cluster, outputOf: { name: name ?? uri, assumptions: [] } }
}

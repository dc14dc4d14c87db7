import { existsSync, readFileSync, statSync } from 'node:fs'
import { basename, resolve } from 'node:path'
import { isKustomization } from '../../base/file-names.ts'
import { INPUT_LIMITS } from '../../base/limits.ts'
import { createReader } from '../../objects/struct-reader.ts'
import { parseStream } from '../../yaml/parse/stream.ts'
import type { Terminal } from '../terminal/terminal.ts'
import { definesTarget, pathsOrDefault, type TargetValues } from './target.ts'

/**
 * Reads "CHART --values FILE" and "CHART -f FILE" as Helm does: if exactly one PATH is a chart, it becomes --helm. A file next
 * to it on the command line counts as values if it is not a manifest.
 */
export function withNamedChart<Values extends TargetValues>(
  args: { values: Values; positionals: string[] },
  { cwd }: Terminal,
): { values: Values; positionals: string[] } {
  const { values, positionals } = args
  if (definesTarget(values) || values.target !== undefined) return args
  const [helm, ...others] = pathsOrDefault(positionals).filter(path => existsSync(resolve(cwd, path, 'Chart.yaml')))
  if (helm === undefined || others.length > 0) return args
  const valuesFiles = positionals.filter(path => isValuesFile(resolve(cwd, path)))
  const hasHelmOption = (values.values ?? values.set ?? values.release) !== undefined
  if (!hasHelmOption && valuesFiles.length === 0) return args
  return {
    values: { ...values, helm, ...(valuesFiles.length > 0 && { values: [...(values.values ?? []), ...valuesFiles] }) },
    positionals: positionals.filter(path => path !== helm && !valuesFiles.includes(path)),
  }
}

/** Whether a file is one valid YAML mapping without the key "kind". A file that cannot be read is reported later, as a PATH. */
function isValuesFile(path: string): boolean {
  if (!/\.ya?ml$/.test(path) || basename(path) === 'Chart.yaml' || isKustomization(path)) return false
  try {
    const stats = statSync(path)
    if (!stats.isFile() || stats.size > INPUT_LIMITS.smallFileBytes) return false
    const [first, ...others] = parseStream(readFileSync(path, 'utf8')).documents
    const { root, problems } = first?.document ?? {}
    const isMapping = root?.type === 'mapping' && others.length === 0 && problems?.length === 0
    return isMapping && !createReader(root, []).given('kind')
  } catch {
    return false
  }
}

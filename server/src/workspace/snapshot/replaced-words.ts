/** A script can replace a word of a manifest before kubectl sees it, as in `sed s/NAMESPACE/shop/`. Such a word is a placeholder. */

import { fileNameOfPath, isArchive } from '../../base/file-names.ts'
import { memoizeByObject } from '../../base/memoize.ts'
import { createScalarNode } from '../../objects/changed-tree.ts'
import { createKubernetesObject } from '../../objects/object.ts'
import { replaceScalars } from '../../yaml/edit/replace-scalars.ts'
import { PLACEHOLDER } from '../../yaml/placeholder.ts'
import { isScript, nameInWorkTree } from '../files/named-by-script.ts'
import { resolvePath } from '../files/paths.ts'
import { isReplacedIn, listReplacedWords, type ReplacedWord } from '../files/script-commands.ts'
import type { SourceFile } from '../files/source-file.ts'
import type { WorkTreeSettings } from '../files/work-tree.ts'
import type { Project } from '../project/project.ts'
import { isSamplePath, type TestDataSettings } from '../project/test-data.ts'
import { type Resource, withAssumptions, withRoot } from '../targets/resource.ts'
import type { Target } from '../targets/target.ts'

/** Creates a function that masks the words which these scripts replace. An unchanged target keeps its identity. */
export const createWordMasker = (replaced: readonly ReplacedWord[], settings: WorkTreeSettings) =>
  memoizeByObject((target: Target): Target => {
    if (replaced.length === 0 || !['files', 'kustomization'].includes(target.source) || target.plan) return target
    const resources = target.resources.map(resource => {
      const { uri, document } = resource.object
      const words = replaced.filter(
        each => document.text.includes(each.word) && isReplacedIn(each, nameInWorkTree(resolvePath(uri), { settings })),
      )
      return words.length > 0 ? maskWords(resource, words) : resource
    })
    return resources.some((resource, i) => resource !== target.resources[i]) ? { ...target, resources } : target
  })

function maskWords(resource: Resource, words: readonly ReplacedWord[]): Resource {
  const maskWord = (text: string, { word }: ReplacedWord) =>
    text.replaceAll(word, (_, at: number) =>
      /[A-Z]/.test(word) || !/[a-z\d]/i.test(text.charAt(at - 1) + text.charAt(at + word.length)) ? PLACEHOLDER : word,
    )
  const root = replaceScalars(resource.object.root, (scalar, getPath) => {
    const text = words.reduce(maskWord, scalar.text)
    return text === scalar.text || getPath().at(-1) === scalar.text ? scalar : createScalarNode(text, scalar)
  })
  const masked = withRoot(resource, root)
  if (masked === resource) return resource
  const document = { ...masked.object.document, template: true }
  const assumptions = words.map(({ word, script }) => `${fileNameOfPath(script)} replaces ${word}`)
  return withAssumptions({ ...masked, object: createKubernetesObject({ ...masked.object, document }) }, [
    ...new Set(assumptions),
  ])
}

export const listWordsOfScripts = (files: readonly SourceFile[], settings: TestDataSettings): ReplacedWord[] =>
  files
    .filter(file => listReplacedWords(file).length > 0 && isScript(file) && !isSamplePath(file.path, settings))
    .flatMap(listReplacedWords)

const NAMESPACE_IN_CAPITALS = /\bnamespace: *["']?[A-Z_]{3}/

/** The scripts outside of the passed files are only searched if a namespace is invalid as it is written. */
export function findReplacedWords(
  { files, charts }: Project,
  settings: TestDataSettings & WorkTreeSettings,
): ReplacedWord[] {
  const passed = files.filter(({ path }) => !charts.isOfChart(path) && !isArchive(path))
  const invalid = settings.hasAllFiles?.() ? undefined : passed.find(hasNamespaceInCapitals)
  const around = invalid && settings.findWorkTree?.(invalid.uri)?.scan().files
  return around ? listWordsOfScripts(around, {}) : listWordsOfScripts(passed, settings)
}

const hasNamespaceInCapitals = memoizeByObject(({ text }: SourceFile) => NAMESPACE_IN_CAPITALS.test(text()))

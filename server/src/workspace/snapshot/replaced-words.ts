/** A script can replace a word of a manifest before kubectl sees it, as in `sed s/NAMESPACE/shop/`. Such a word is a placeholder. */

import { memoizeByObject } from '../../base/memoize.ts'
import { createScalarNode } from '../../objects/changed-tree.ts'
import { createKubernetesObject } from '../../objects/object.ts'
import { replaceScalars } from '../../yaml/edit/replace-scalars.ts'
import { PLACEHOLDER } from '../../yaml/placeholder.ts'
import { isScript } from '../files/named-by-script.ts'
import { resolvePath } from '../files/paths.ts'
import { isReplacedIn, listReplacedWords, type ReplacedWord } from '../files/script-commands.ts'
import type { SourceFile } from '../files/source-file.ts'
import { isSamplePath, type TestDataSettings } from '../project/test-data.ts'
import { type Resource, withRoot } from '../targets/resource.ts'
import type { Target } from '../targets/target.ts'

/** Creates a function that masks the words which these scripts replace. An unchanged target keeps its identity. */
export const createWordMasker = (replaced: readonly ReplacedWord[]) =>
  memoizeByObject((target: Target): Target => {
    if (replaced.length === 0 || !['files', 'kustomization'].includes(target.source) || target.plan) return target
    const resources = target.resources.map(resource => {
      const { uri, document } = resource.object
      const words = replaced.filter(each => document.text.includes(each.word) && isReplacedIn(each, resolvePath(uri)))
      return words.length > 0 ? maskWords(resource, words) : resource
    })
    return resources.some((resource, i) => resource !== target.resources[i]) ? { ...target, resources } : target
  })

function maskWords(resource: Resource, words: readonly ReplacedWord[]): Resource {
  const root = replaceScalars(resource.object.root, scalar => {
    const text = words.reduce((masked, { word }) => masked.replaceAll(word, PLACEHOLDER), scalar.text)
    return text === scalar.text ? scalar : createScalarNode(text, scalar)
  })
  const masked = withRoot(resource, root)
  if (masked === resource) return resource
  const document = { ...masked.object.document, template: true }
  return { ...masked, object: createKubernetesObject({ ...masked.object, document }) }
}

export const listWordsOfScripts = (files: readonly SourceFile[], settings: TestDataSettings): ReplacedWord[] =>
  files
    .filter(file => listReplacedWords(file).length > 0 && isScript(file) && !isSamplePath(file.path, settings))
    .flatMap(listReplacedWords)

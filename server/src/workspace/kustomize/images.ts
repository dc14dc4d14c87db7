/** Applies the field `images` of a kustomization. Mirrors kustomize 5.7, api/filters/imagetag/updater.go and api/internal/image. */

import { changeEachItem, changeFieldAt, type FieldChange, replaceTexts } from '../../objects/changed-tree.ts'
import { createReader, type StructReader } from '../../objects/struct-reader.ts'
import { isDeepTree } from '../../yaml/deep.ts'
import type { MappingNode } from '../../yaml/tree.ts'
import type { Kustomization } from '../project/kustomization.ts'
import { type Resource, withRoot } from '../targets/resource.ts'
import { changeFields, IMAGE_FIELDS } from './field-specs.ts'
import { matchesPattern } from './patch-target.ts'

/** An item of `images`. Fields that are not set are "". */
interface ImageChange {
  /** A regular expression for the name. It can include the tag. */
  name: string
  newName: string
  newTag: string
  digest: string
}

export const readImageChange = (item: StructReader): ImageChange => ({
  name: item.text('name'),
  newName: item.text('newName'),
  newTag: item.text('newTag'),
  digest: item.text('digest'),
})

/**
 * Lists a kustomization's image changes, in order. A change from Flux or Argo CD replaces the item with the same name.
 */
export function listImageChanges({ object, edit }: Kustomization): ImageChange[] {
  const written = readImageChanges(createReader(object.root, []))
  const ofDeployer = edit
    ? [...readImageChanges(edit.patches), ...edit.patches.texts('images').map(parseArgoImage)]
    : []
  const replace = (change: ImageChange) => ofDeployer.find(({ name }) => name === change.name) ?? change
  return [...new Set([...written.map(replace), ...ofDeployer])].filter(({ name }) => name !== '')
}

const readImageChanges = (owner: StructReader): ImageChange[] =>
  owner.items('images').map(({ node, path }) => readImageChange(createReader(node, path)))

/**
 * Parses an Argo CD image override, which uses the syntax of `kustomize edit set image`: "name:tag" or
 * "name=newName:tag".
 */
function parseArgoImage(text: string): ImageChange {
  const [oldName = '', replacement] = text.split('=')
  const { name, tag, digest } = splitImage(replacement ?? oldName)
  return { name: splitImage(oldName).name, newName: replacement === undefined ? '' : name, newTag: tag, digest }
}

/** Changes an object's images. As in kustomize, each change runs on all lists of containers, and then on `IMAGE_FIELDS`. */
export function withChangedImages(resource: Resource, changes: readonly ImageChange[]): Resource {
  const { object } = resource
  if (changes.length === 0 || object.kind === 'CustomResourceDefinition' || isDeepTree(object.root)) return resource
  const root = changes.reduce((before, imageChange) => {
    const change = replaceTexts(image => changeImage(image, imageChange))
    return changeFields(changeContainerImages(before, change), object, IMAGE_FIELDS, change)
  }, object.root)
  return withRoot(resource, root)
}

/** Changes the images in "containers" and "initContainers" at any depth, in objects of any kind. */
function changeContainerImages(mapping: MappingNode, change: FieldChange): MappingNode {
  const changeBelow: FieldChange = node =>
    node?.type === 'mapping' ? changeContainerImages(node, change) : changeEachItem(changeBelow)(node)
  const entries = mapping.entries.map(entry => {
    const value = changeBelow(entry.value)
    return value === undefined || value === entry.value ? entry : { ...entry, value }
  })
  return ['containers', 'initContainers'].reduce(
    (before, list) => changeFieldAt(before, [list, 'image'], change),
    entries.some((entry, i) => entry !== mapping.entries[i]) ? { ...mapping, entries } : mapping,
  )
}

function changeImage(image: string, change: ImageChange): string {
  const old = splitImage(image)
  const names = [old.name, `${old.name}:${old.tag}`, image]
  if (!names.includes(change.name) && !matchesPattern(change.name, names)) return image
  // Setting a tag or digest clears both the old tag and the old digest.
  const hasNewVersion = change.newTag !== '' || change.digest !== ''
  const { tag, digest } = hasNewVersion ? { tag: change.newTag, digest: change.digest } : old
  return `${change.newName || old.name}${tag && `:${tag}`}${digest && `@${digest}`}`
}

/** Splits an image reference. A colon before the last slash starts the registry's port, not a tag. */
function splitImage(image: string): { name: string; tag: string; digest: string } {
  const [reference = '', digest = ''] = image.split('@')
  const colon = reference.indexOf(':', reference.lastIndexOf('/') + 1)
  if (colon < 0) return { name: reference, tag: '', digest }
  return { name: reference.slice(0, colon), tag: reference.slice(colon + 1), digest }
}

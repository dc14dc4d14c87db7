/** Applies the field `images` of a kustomization. Mirrors kustomize 5.7, api/filters/imagetag/updater.go and api/internal/image. */

import { findPodPath } from '../../cluster/pod-places.ts'
import { changeFieldAt, replaceTexts } from '../../objects/changed-tree.ts'
import { createReader, type StructReader } from '../../objects/struct-reader.ts'
import type { Kustomization } from './kustomization.ts'
import { matchesPattern } from './patch-target.ts'
import { type Resource, withRoot } from './resource.ts'

/** An item of `images`. Fields that are not set are "". */
export interface ImageChange {
  /** A regular expression for the name without tag and digest. */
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

/** Changes the images of a workload's containers. */
export function withChangedImages(resource: Resource, changes: readonly ImageChange[]): Resource {
  const podPath = changes.length > 0 ? findPodPath(resource.object) : undefined
  if (!podPath) return resource
  const change = replaceTexts(image => changes.reduce(changeImage, image))
  const root = ['containers', 'initContainers'].reduce(
    (before, list) => changeFieldAt(before, [...podPath, 'spec', list, 'image'], change),
    resource.object.root,
  )
  return withRoot(resource, root)
}

function changeImage(image: string, change: ImageChange): string {
  const old = splitImage(image)
  if (old.name !== change.name && !matchesPattern(change.name, [old.name])) return image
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

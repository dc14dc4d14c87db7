/** Reads the source of an Argo CD Application that is a folder of plain manifests. */

import { matchesGlob } from '../../helm/functions/pattern.ts'
import { createReader, type StructReader, structAt } from '../../objects/struct-reader.ts'
import { withoutNestedCharts } from '../charts/find-charts.ts'
import { toFolderPrefix } from '../files/paths.ts'
import { gapsOfUnread, type Resource } from '../targets/resource.ts'
import type { Applied, Context, ReadContext } from './application.ts'

/** Lists the entries of a source's folder, recursively if "recurse" is set. */
export function listDirectoryPaths(
  settings: StructReader,
  folder: string,
  { list }: ReadContext['repository'],
): string[] {
  const paths = [...(list(folder) ?? [])]
  if (!settings.bool('recurse')) return paths
  // This is a breadth-first search: the loop also visits the paths that it appends.
  for (const path of paths) {
    for (const child of list(path) ?? []) paths.push(child)
  }
  return paths
}

const SKIP_MARK = '+argocd:skip-file-rendering'

/** A hook annotation of Argo CD overrules that of Helm. */
function isTestHook({ object }: Resource): boolean {
  const annotations = structAt(createReader(object.root, []), 'metadata', 'annotations')
  const isTest = /^test(?:-success|-failure)?$/.test(annotations.text('helm.sh/hook'))
  return isTest && !annotations.given('argocd.argoproj.io/hook')
}

/**
 * Reads a directory source, whose manifests are applied unchanged. Honors "include" and "exclude". A file with `SKIP_MARK` and a test
 * hook of Helm are not applied.
 */
export function readDirectory(
  settings: StructReader,
  folder: string,
  { project, repository, reuse }: Context,
): Applied {
  const paths = listDirectoryPaths(settings, folder, repository)
  const matches = (key: string, path: string) =>
    matchesGlob(settings.text(key).replace(/\*+/g, '**'), path.slice(toFolderPrefix(folder).length))
  const files = withoutNestedCharts(paths, folder, project.charts)
    .filter(path => /\.(?:ya?ml|json)$/.test(path) && !matches('exclude', path))
    .filter(path => settings.text('include') === '' || matches('include', path))
  const resources = files.map(project.resourcesAt)
  const isMarked = (path: string) => project.fileAt(path)?.text().includes(SKIP_MARK) === true
  const disable = (resource: Resource, path: string) =>
    isMarked(path) || isTestHook(resource) ? { ...resource, optional: path } : resource
  const gaps = files.flatMap(path => gapsOfUnread(project.fileAt(path)))
  const excluded = paths.filter(path => matches('exclude', path))
  return reuse('directory', [...files, ...resources, ...gaps, ...excluded], () => ({
    resources: files.flatMap((path, i) => resources[i]?.map(resource => disable(resource, path)) ?? []),
    gaps,
    files,
    excluded,
  }))
}

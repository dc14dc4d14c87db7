/** Summarizes what each root of an entry point reaches, so that a diff can tell which applications a change turns on or off. */

import type { KubernetesObject } from '../../objects/object.ts'
import { deployerKindOf } from '../files/deployers.ts'
import type { Resource } from '../targets/resource.ts'
import { asReadable, formatDeployerTitle } from './application.ts'
import type { Entry } from './clusters.ts'
import type { Part } from './follow.ts'

/** A file, folder or chart with applications that nothing else applies, and everything that they deploy. */
export interface Root {
  /** Its path, and the titles of its own applications. Two versions have the same root if one of these is the same. */
  names: readonly string[]
  /** The files with its own applications. */
  ownFiles: readonly string[]
  /** The files that its applications read, at any depth. */
  reachedFiles: ReadonlySet<string>
  /** The titles and folders of its applications, at any depth. */
  applicationNames: readonly string[]
  listNestedApplications(): NestedApplication[]
}

/** An application that another one applies. The names of each are its title and its folders. */
export interface NestedApplication {
  object: KubernetesObject
  names: readonly string[]
  parentNames: readonly string[]
  resources: readonly Resource[]
}

export function toRoot({ start, parts }: Entry): Root {
  const enabledParts = parts.filter(({ application, optional }) => application && optional === undefined)
  const ownTitles = enabledParts.flatMap(({ depth, application }) => (depth === 1 && application?.title) || [])
  return {
    names: [start.path, ...ownTitles],
    ownFiles: start.files,
    reachedFiles: new Set(enabledParts.flatMap(({ applied }) => applied.files)),
    applicationNames: enabledParts.flatMap(listNames),
    listNestedApplications: () => listNestedApplications(enabledParts),
  }
}

function listNestedApplications(parts: readonly Part[]): NestedApplication[] {
  const partsByOwner = Map.groupBy(parts, ({ application }) => application && formatDeployerTitle(application.object))
  return parts.flatMap(parent =>
    parent.applied.resources
      .filter(({ object, optional }) => optional === undefined && deployerKindOf(object))
      .map(({ object }) => {
        const title = formatDeployerTitle(object)
        const ownParts = partsByOwner.get(title) ?? []
        return {
          object,
          names: [title, ...ownParts.flatMap(listNames)],
          parentNames: listNames(parent),
          resources: ownParts.flatMap(({ applied }) => applied.resources),
        }
      }),
  )
}

const listNames = ({ application }: Part): string[] =>
  [application?.title ?? [], asReadable(application)?.folder ?? []].flat()

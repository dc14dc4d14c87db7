import { basename } from 'node:path'
import type { AnalyzerId } from '../../analyzers/explanation.ts'
import type { Deployment } from '../../config/deployments.ts'
import type { YamlDocument } from '../../yaml/document.ts'
import { parseStream } from '../../yaml/stream.ts'

export interface RenderSettings {
  /** The folder that paths are relative to. */
  cwd: string
  kubernetesVersion: string
  /** Ends the program. */
  signal?: AbortSignal | undefined
}

/** "overlays/production", "chart shop with values-production.yaml", "cluster prod-eu" */
export function deploymentTitle({ kustomize, helm, values = [], context }: Deployment): string {
  if (helm === undefined) return kustomize ?? `cluster ${context}`
  const files = values.map(file => basename(file))
  return `chart ${basename(helm)}${files.length > 0 ? ` with ${files.join(', ')}` : ''}`
}

/** An object as it is deployed. */
export interface RenderedObject {
  text: string
  /** The absolute path of the file that it comes from, if it is known and on this computer. */
  file?: string | undefined
}

/** What a program prints for a deployment. */
export interface Rendering {
  objects: RenderedObject[]
  /** The files with patches, in the order in which they are applied. */
  patches?: string[]
  /** The files and folders that it depends on. */
  sources: string[]
  /** What could not be read, in the words of the program. The objects that depend on it are left out. */
  unread?: string[]
  /** The analyzers that need these objects. */
  lacks?: readonly AnalyzerId[]
}

export const renderedObjects = (output: string, read: (document: YamlDocument) => RenderedObject): RenderedObject[] =>
  parseStream(output).documents.map(({ document }) => read(document))

/** One text, whose documents are in the order of the objects. */
export const renderedText = ({ objects }: Rendering): string => objects.map(({ text }) => text).join('')

/** Decides which files are parsed as manifests. */

import {
  type DetectionSettings,
  hasWordsOfSupportedObject,
  isLargeWithoutObjects,
} from '../../analyzers/find-analyzer.ts'
import { analyzers } from '../../analyzers/index.ts'
import type { SourceText } from '../../api/text.ts'
import { isKustomization } from '../../base/file-names.ts'
import { INPUT_LIMITS } from '../../base/limits.ts'
import { prefilter } from '../../base/prefilter.ts'
import { hasWordsOfClusterObject } from '../../cluster/pod-places.ts'
import { parsedLength } from '../../yaml/parse/stream.ts'
import { mayHaveDeployer } from './deployers.ts'

/** Checks whether a file may contain a relevant object. This is a quick text prefilter, because most files do not. */
export const mayBeManifest = (source: SourceText, settings: DetectionSettings = {}): boolean =>
  !isLargeWithoutObjects(source.text) && mayHaveRelevantObject(source, settings)

/** Whether a text has a word of a relevant object or of a kustomize input. For a file that is not analyzed, this is a heuristic. */
export const hasWordsOfManifest = ({ uri, text }: SourceText, settings: DetectionSettings = {}): boolean =>
  hasWordsOfSupportedObject(text, analyzers, settings) ||
  hasWordsOfClusterObject(text) ||
  isKustomization(uri) ||
  OF_KUSTOMIZE.test(text) ||
  text.includes('serviceAccount') ||
  mayHaveDeployer(text) ||
  ENCRYPTED_TYPE.test(text) ||
  mayBeNamedByRole(text)

const mayHaveRelevantObject = prefilter(hasWordsOfManifest)

/**
 * Matches ConfigMaps and Secrets, which kustomize also renames in a role's resourceNames. Large files, such as
 * dashboards, are skipped to save memory.
 */
const mayBeNamedByRole = (text: string): boolean => text.length < 20_000 && /^kind: (?:ConfigMap|Secret)\b/m.test(text)

/** Matches a kind or apiVersion that SOPS has encrypted. Such an object can be of any kind. */
const ENCRYPTED_TYPE = /\b(?:kind|apiVersion)"?: "?ENC\[/

/** Matches kustomize inputs: JSON patches, replacements, configurations and transformers. */
const OF_KUSTOMIZE = /\bop"?:|\bfield(?:Paths|Specs):|\bpath: (?:spec|metadata|subjects)\/|Transformer\b/

/**
 * Limits the total size of the manifests discovered in folders. The returned function adds a file, or returns false if
 * the file does not fit.
 */
export function createManifestSizeLimiter(): (uri: string, text: string) => boolean {
  const sizes = new Map<string, number>()
  /**
   * The files that are still counted at their full length. Their parsed length is only measured once the limit is
   * exceeded.
   */
  const unmeasured = new Map<string, string>()
  let sum = 0
  const setSize = (uri: string, size: number) => {
    sum += size - (sizes.get(uri) ?? 0)
    sizes.set(uri, size)
  }
  return (uri, text) => {
    setSize(uri, text.length)
    unmeasured.set(uri, text)
    for (const [unmeasuredUri, content] of unmeasured) {
      if (sum <= INPUT_LIMITS.manifestsLength) break
      setSize(unmeasuredUri, mayBeManifest({ uri: unmeasuredUri, text: content }) ? parsedLength(content) : 0)
      unmeasured.delete(unmeasuredUri)
    }
    const fits = sum <= INPUT_LIMITS.manifestsLength
    if (!fits) setSize(uri, 0)
    return fits
  }
}

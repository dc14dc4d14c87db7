/** Finds out whether the files install Cilium. Its chart is rarely among them, so this is a text search. */

import type { NamedText } from '../search-scope.ts'
import { searchText } from './search.ts'

const INSTALLATIONS = [
  // Its chart in Flux, Argo CD, helmfile, k3s and Terraform
  String.raw`\bchart["']?\s*[:=]\s*["']?(?:[\w:./-]{0,99}/)?cilium(?![\w/-])`,
  // Its chart in a kustomization, or as a dependency
  String.raw`- name: ["']?cilium["']?\s(?=(?:.*\n){0,3}?[ \t]*repo(?:sitory)?:)`,
  // Its chart in a helm command or a registry, and the agent's image
  String.raw`(?<!github(?:usercontent)?\.com/)\b(?:cilium|charts(?:-mirror)?)/cilium(?![\w/.#-])`,
  String.raw`\bcilium install\b`,
  String.raw`\bname: ["']?cilium-config\b`,
  // The options of RKE2, minikube, kubespray and AKS
  String.raw`(?:\bcni|network[-_]?(?:plugin|data[-_]?plane))["']?[\s:="'[-]{1,20}cilium\b`,
  // GKE Dataplane V2
  String.raw`\bADVANCED_DATAPATH\b|--enable-dataplane-v2\b`,
]

const INSTALLATION = new RegExp(INSTALLATIONS.join('|'), 'g')

const MATCHES_NODES = /(?:policyCIDRMatchMode|policy-cidr-match-mode)[\s"':=[{-]{1,40}nodes\b/g

/** Returns the place that installs Cilium, unless an option lets its ipBlocks match nodes: "cilium.yaml:10". */
export function findDefaultCilium(files: readonly NamedText[]): string | undefined {
  const [installation] = files.flatMap(file => searchText(file, INSTALLATION))
  return installation && !files.some(file => searchText(file, MATCHES_NODES).length > 0)
    ? installation.place
    : undefined
}

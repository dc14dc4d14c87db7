/**
 * Matches an annotation or label, written as "key: value", that makes Helm, Argo CD or Flux skip an object or delete it again.
 * Those that only order objects do not count.
 */
export const INSTALLER_ANNOTATION =
  /(?:helm\.sh|argocd\.argoproj\.io)\/hook(?:-delete-policy)?["']?:|kustomize\.toolkit\.fluxcd\.io\/(?:ssa|reconcile|substitute)["']?:(?! *["']?(?:merge|override|enabled))/i

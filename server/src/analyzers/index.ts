import auditPolicy from './audit-policy/analyzer.ts'
import type { Analyzer } from './contract/analyzer.ts'
import type { AnalyzerId } from './contract/explanation.ts'
import csiDriver from './csi-driver/analyzer.ts'
import kubeApiServer from './kube-apiserver/analyzer.ts'
import networkPolicy from './network-policy/analyzer.ts'
import rbac from './rbac/analyzer.ts'

/** All kinds of documents that Whichrule supports. */
export const analyzers: readonly Analyzer[] = [auditPolicy, networkPolicy, rbac, csiDriver, kubeApiServer]

export const analyzerById = (id: AnalyzerId): Analyzer => analyzers.find(analyzer => analyzer.id === id) as Analyzer

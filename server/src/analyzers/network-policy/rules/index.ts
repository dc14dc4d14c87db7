import type { Rule } from '../../contract/rule.ts'
import type { PolicyContext } from '../analysis/policy-context.ts'
import allowsEverything from './allows-everything.ts'
import callerBlocked from './caller-blocked/rule.ts'
import connectionBlocked from './connection-blocked/rule.ts'
import denyExpected from './deny-expected.ts'
import dnsBlocked from './dns-blocked/rule.ts'
import emptyList from './empty-list.ts'
import exceptUndone from './except-undone.ts'
import hostNetworkPod from './host-network-pod.ts'
import impliedIngressIsolation from './implied-ingress-isolation.ts'
import labelsOfWorkloadNotPod from './labels-of-workload-not-pod.ts'
import metadataReachable from './metadata-reachable.ts'
import namespaceLabelOpenToTenants from './namespace-label-open-to-tenants.ts'
import namespaceLabelUnknown from './namespace-label-unknown.ts'
import optOutLabel from './opt-out-label.ts'
import overriddenByAdmin from './overridden-by-admin.ts'
import peersOrNotAnd from './peers-or-not-and.ts'
import redundantRule from './redundant-rule.ts'
import sectionWithoutEffect from './section-without-effect.ts'
import selectsNoPods from './selects-no-pods/rule.ts'
import sensitivePortOpen from './sensitive-port-open.ts'
import servicePort from './service-port/rule.ts'
import unknownPortName from './unknown-port-name.ts'
import unprotectedWorkloads from './unprotected-workloads.ts'
import wrongDnsPeer from './wrong-dns-peer.ts'
import wrongPort from './wrong-port.ts'

/** In alphabetical order of their files. */
export const rules: readonly Rule<PolicyContext>[] = [
  allowsEverything,
  callerBlocked,
  connectionBlocked,
  denyExpected,
  dnsBlocked,
  emptyList,
  exceptUndone,
  hostNetworkPod,
  impliedIngressIsolation,
  labelsOfWorkloadNotPod,
  metadataReachable,
  namespaceLabelOpenToTenants,
  namespaceLabelUnknown,
  optOutLabel,
  overriddenByAdmin,
  peersOrNotAnd,
  redundantRule,
  sectionWithoutEffect,
  selectsNoPods,
  sensitivePortOpen,
  servicePort,
  unknownPortName,
  unprotectedWorkloads,
  wrongDnsPeer,
  wrongPort,
]

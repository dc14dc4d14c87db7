import * as audit from './audit-policy/model/hosts.ts'
import type { HostPlace } from './contract/host-place.ts'
import * as server from './kube-apiserver/model/hosts.ts'

/** All places where other objects can contain supported objects. */
export const HOST_PLACES: readonly HostPlace[] = [...audit.hosts, ...server.hosts]

/** The locations of strings that contain only the "rules" list of a supported object. */
export const RULE_LISTS: readonly HostPlace[] = audit.ruleLists

/** Where these objects name the Kubernetes version of their cluster. */
export const VERSION_PLACES: readonly HostPlace[] = [...audit.versionPlaces, ...server.versionPlaces]

/** The start of an audit policy's apiVersion. */
export const AUDIT_API_PREFIX = audit.embeddedPolicyText

/** Strings without one of these texts contain no supported objects. */
export const EMBEDDED_TEXTS: readonly string[] = [audit.embeddedPolicyText, server.embeddedKind]

/** In strings, only objects of this kind can omit their apiVersion. */
export const EMBEDDED_KIND = server.embeddedKind

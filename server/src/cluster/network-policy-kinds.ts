/** The kinds of policies that decide about connections, and are evaluated. */

export const ADMIN_KINDS = {
  group: 'policy.networking.k8s.io',
  kinds: ['ClusterNetworkPolicy', 'AdminNetworkPolicy', 'BaselineAdminNetworkPolicy'],
}

export const CILIUM_KINDS = { group: 'cilium.io', kinds: ['CiliumNetworkPolicy', 'CiliumClusterwideNetworkPolicy'] }

export const CLUSTER_WIDE_KINDS = [...ADMIN_KINDS.kinds, 'CiliumClusterwideNetworkPolicy']

export const NETWORK_POLICY_KINDS = ['NetworkPolicy', 'CiliumNetworkPolicy', ...CLUSTER_WIDE_KINDS]

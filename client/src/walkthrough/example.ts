/** The example files that the walkthrough opens (paths in examples/), and the sample requests that its steps run. */

export const AUDIT_POLICY = 'bookstore/audit-policy.yaml'

export const ROLE = 'forbidden/access.yaml'

export const TEMPLATE = 'charts/shop/templates/network-policy.yaml'

export const PATHS: readonly string[] = [
  AUDIT_POLICY,
  ROLE,
  TEMPLATE,
  'charts/shop/templates/workloads.yaml',
  'charts/shop/values.yaml',
  'charts/shop/Chart.yaml',
]

export const SECRET_REQUEST = 'get secrets db -n shop --as alice'

export const FORBIDDEN =
  'configmaps is forbidden: User "system:serviceaccount:shop:web" cannot list resource "configmaps" in API group "" in the namespace "shop"'

export const CONNECTION = 'shop-reports -> shop-db 5432'

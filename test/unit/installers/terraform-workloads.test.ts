/** A workload of Terraform has the fields that answers read, with the names and types of Kubernetes. */
import assert from 'node:assert/strict'
import { test } from 'vitest'
import { parse } from 'yaml'
import { loadHclParser } from '../../../server/src/hcl-parser/load.ts'
import { readTerraform } from '../../../server/src/installers/terraform/read-terraform.ts'
import { PLACEHOLDER } from '../../../server/src/yaml/placeholder.ts'
import { toFiles, toInstallerFiles } from '../../support/helmfile.ts'

const hclParser = await loadHclParser()

function readSpec(text: string): unknown {
  const [plan] = readTerraform({ ...toInstallerFiles(toFiles({ 'main.tf': text })), hclParser })
  const content = plan?.manifests?.[0]?.content
  assert.ok(content && 'text' in content)
  return parse(content.text).spec
}

const STATEFUL_SET = `variable "extra" {}

resource "kubernetes_stateful_set_v1" "web" {
  metadata {
    name      = "web"
    namespace = "shop"
  }
  spec {
    replicas = "2"
    template {
      metadata { labels = { app = "web" } }
      spec {
        host_pid = true
        security_context { fs_group = "1000" }
        container {
          name  = "main"
          image = "example.com/web:1"
          args  = var.extra
          security_context { privileged = true }
          dynamic "env" {
            for_each = var.extra
            content { name = env.key }
          }
          env_from {
            secret_ref { name = "keys" }
          }
          volume_mount { name = "data" }
        }
        volume {
          name = "token"
          projected {
            sources {
              service_account_token { path = "token" }
            }
          }
        }
      }
    }
    volume_claim_template {
      metadata { name = "data" }
      spec { access_modes = ["ReadWriteOnce"] }
    }
  }
}

`

test('a workload has its volumes, variables and privileges', () =>
  assert.deepEqual(readSpec(STATEFUL_SET), {
    replicas: 2,
    template: {
      metadata: { labels: { app: 'web' } },
      spec: {
        hostPID: true,
        securityContext: { fsGroup: 1000 },
        containers: [
          {
            name: 'main',
            image: 'example.com/web:1',
            args: PLACEHOLDER,
            securityContext: { privileged: true },
            env: PLACEHOLDER,
            envFrom: [{ secretRef: { name: 'keys' } }],
            volumeMounts: [{ name: 'data' }],
          },
        ],
        volumes: [{ name: 'token', projected: { sources: [{ serviceAccountToken: { path: 'token' } }] } }],
      },
    },
    volumeClaimTemplates: [{ metadata: { name: 'data' }, spec: { accessModes: ['ReadWriteOnce'] } }],
  }))

test('a Service has its addresses', () => {
  const fields = 'cluster_ip = "None"\nexternal_ips = ["192.0.2.1"]\nport { node_port = 30080 }'
  assert.deepEqual(readSpec(`resource "kubernetes_service" "web" {\nspec {\n${fields}\n}\n}`), {
    clusterIP: 'None',
    externalIPs: ['192.0.2.1'],
    ports: [{ nodePort: 30080 }],
  })
})

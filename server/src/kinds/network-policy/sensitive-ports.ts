import { podTexts } from '../../workloads/read-containers.ts'
import type { Workload } from '../../workloads/workload.ts'
import { memoizeByObject } from '../../yaml/memoize.ts'

export interface SensitivePort {
  server: string
  port: number
}

/** The default TCP ports in each server's manual. Other programs also use the `shared` ones, so these only count with the image. */
const SERVERS: readonly { server: string; ports?: number[]; shared?: number[]; images?: string[] }[] = [
  { server: 'PostgreSQL', ports: [5432], images: ['postgres', 'postgresql', 'postgis', 'timescaledb'] },
  { server: 'MySQL', ports: [3306], images: ['mysql', 'mariadb', 'percona-server'] },
  { server: 'SQL Server', ports: [1433] },
  { server: 'Oracle Database', ports: [1521] },
  { server: 'CockroachDB', ports: [26257], images: ['cockroach'] },
  { server: 'MongoDB', ports: [27017], images: ['mongo', 'mongodb'] },
  { server: 'Cassandra', ports: [9042], images: ['cassandra', 'scylla'] },
  { server: 'CouchDB', ports: [5984], images: ['couchdb'] },
  { server: 'Neo4j', ports: [7687], images: ['neo4j'] },
  { server: 'ClickHouse', shared: [8123, 9000], images: ['clickhouse', 'clickhouse-server'] },
  { server: 'Elasticsearch or OpenSearch', shared: [9200, 9300], images: ['elasticsearch', 'opensearch'] },
  { server: 'Redis', ports: [6379, 26379], images: ['redis', 'valkey', 'keydb'] },
  { server: 'Memcached', ports: [11211], images: ['memcached'] },
  { server: 'etcd', ports: [2379, 2380], images: ['etcd'] },
  { server: 'ZooKeeper', ports: [2181], images: ['zookeeper'] },
  { server: 'Kafka', shared: [9092], images: ['kafka', 'cp-kafka', 'redpanda'] },
  { server: 'RabbitMQ', ports: [5672, 15672], images: ['rabbitmq'] },
  { server: 'ActiveMQ', ports: [61616] },
  { server: 'NATS', ports: [4222], images: ['nats'] },
  { server: 'SSH', ports: [22] },
  { server: 'Telnet', ports: [23] },
  { server: 'Remote Desktop', ports: [3389] },
  { server: 'VNC', ports: [5900] },
  { server: 'the Docker daemon', ports: [2375] },
]

const BY_PORT = new Map(SERVERS.flatMap(({ server, ports = [] }) => ports.map(port => [port, { server, port }])))
const BY_IMAGE = new Map(SERVERS.flatMap(row => (row.images ?? []).map(image => [image, row])))

export const sensitivePort = (port: number): SensitivePort | undefined => BY_PORT.get(port)

/** The servers in a workload. Clients, such as backup jobs, use the same images, but with a command and without ports. */
export const serversOf = memoizeByObject((workload: Workload): SensitivePort[] => {
  const declared = new Set(workload.ports.flatMap(({ port, protocol }) => (protocol === 'TCP' ? [port] : [])))
  const byImage = podTexts(workload).containers.flatMap(({ image, texts, path }) => {
    const row = BY_IMAGE.get(image.slice(image.lastIndexOf('/') + 1).split(/[:@]/)[0] ?? '')
    if (!row || path.includes('initContainers')) return []
    const isDefault =
      declared.size === 0 && !workload.kind.endsWith('Job') && texts.every(one => one.path.includes('env'))
    const ports = row.ports ?? row.shared ?? []
    return ports.flatMap((port, i) =>
      declared.has(port) || (isDefault && i === 0) ? [{ server: row.server, port }] : [],
    )
  })
  return [...byImage, ...[...declared].flatMap(port => sensitivePort(port) ?? [])]
})

const SSH_SERVICES = /(?:^|[^a-z])(?:git|gitea|gitlab|gogs|forgejo|gerrit|sftp\w*|bastion|jump\w*)(?:$|[^a-z])/i

/** Whether names or labels say that SSH is what the pods offer to everyone. */
export const isPublicSsh = ({ server }: SensitivePort, words: readonly string[]): boolean =>
  server === 'SSH' && words.some(word => SSH_SERVICES.test(word))

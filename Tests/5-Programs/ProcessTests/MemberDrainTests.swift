import Foundation
import GRPC
import TestKit
import Testing

extension ProcessTests {
  @Suite(.tags(.withoutLoad)) struct MemberDrainTests {
    /// Leaves `n1` drained, after a flow whose two steps both ran there.
    private static let before = #"""
      status() { local wanted=$1 got=0; shift; "$@" || got=$?; [ $got = "$wanted" ]; }
      active() { clusterctl worker get n1 -o json | grep '"state":"ACTIVE"'; }
      mkdir -m 777 out
      clusterctl job create flow --on host=n1 \
        --step "a -- echo a >>$PWD/out/log; until [ -e $PWD/go ]; do sleep 0.1; done" \
        --step "b:a -- echo b >>$PWD/out/log"
      clusterctl run flow
      until [ -s out/log ]; do sleep 0.1; done
      clusterctl member remove n1 --dry-run | grep 'would interrupt'

      status 75 clusterctl member drain n1 --timeout 1s
      active
      clusterctl member drain n1 2> said &
      until grep 'waiting for.*flow' said; do sleep 0.1; done
      kill -HUP $!
      status 1 wait $!
      active

      clusterctl member drain n1 2> progress &
      until grep 'waiting for.*flow' progress; do sleep 0.1; done
      touch go
      wait $!
      [ "$(xargs < out/log)" = 'a b' ]
      status 75 clusterctl member drain n2 --timeout 1s 2> said
      grep 'the restart of node n1' said
      clusterctl doctor > said || true
      grep 'drained for a restart' said
      clusterctl status | grep 'member drain n1 --undo'
      """#

    private static let after = #"""
      clusterctl run flow --wait --timeout 30s
      clusterctl member drain n2 --timeout 30s
      clusterctl member drain n2 --undo
      clusterctl worker get n2 -o json | grep '"state":"ACTIVE"'
      """#

    @Test func nodeFinishesItsFlowAndTakesWorkAfterTheRestart() async throws {
      try await LiveCluster.run(clusterd: LiveCluster.steady, workers: 1, isStarted: false) {
        cluster in
        let path = cluster.directory.path
        func start(_ node: Int, founding: Bool = false) throws {
          try cluster.start(node, founding: founding, ["--worker-labels", "host=n\(node + 1)"])
        }
        func run(_ script: String, log: String) async throws {
          let prefix = "set -eux -o pipefail; cd '\(path)'; PATH='\(Products.directory)':$PATH\n"
          let endpoints = cluster.addresses.map(\.description).joined(separator: ",")
          let shell = try Program(
            "/bin/bash", ["-c", prefix + script],
            environment: ["CARILLON_ENDPOINTS": endpoints, "HOME": path], log: "\(path)/\(log)")
          let status = try await shell.exitStatus(within: .seconds(90))
          try #require(status == 0, "\(shell.output.suffix(3_000))")
        }
        for node in 0..<3 { try start(node, founding: node == 0) }
        try await cluster.waitForAllVoters()
        try await run(Self.before, log: "before.log")
        #expect(try await cluster.stop(0, within: .seconds(30)) == 0)
        try start(0)
        try await run(Self.after, log: "after.log")
      }
    }
  }
}

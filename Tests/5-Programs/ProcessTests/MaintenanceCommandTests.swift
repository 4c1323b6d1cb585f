import Foundation
import GRPC
import TestKit
import Testing

/// Commands that scripts chain: their exit status and their streams have to be right.
extension ProcessTests {
  @Suite(.tags(.withoutLoad)) struct MaintenanceCommandTests {
    private static let script = #"""
      set -eux -o pipefail
      status() { local wanted=$1 got=0; shift; "$@" || got=$?; [ $got = "$wanted" ]; }
      mkdir m
      echo 'TARGET=staging' > m/.env
      echo 'cat "$CARILLON_BUNDLE/.env"; exec sleep 60' > m/h.sh
      echo '{"capabilities":{"jobs":{"handlers":[{"name":"slow","handler":"h.sh"}]}}}' > m/module.json
      clusterctl module apply m 2> said
      grep 'starts with a dot: .env' said
      clusterctl module apply m --include .env
      id=$(clusterctl execution run slow -o name)
      until clusterctl execution logs $id | grep TARGET=staging; do sleep 0.1; done

      worker=$(clusterctl execution get $id -o json | grep -o '"worker":"[^"]*' | head -n 1 | cut -d'"' -f4)
      status 75 clusterctl worker drain $worker --wait --timeout 2s
      clusterctl worker drain $worker --wait 2> progress &
      until grep "1 execution running ($id)" progress; do sleep 0.1; done
      clusterctl leader transfer
      kill -0 $!
      clusterctl execution cancel $id
      wait $!

      clusterctl snapshot save - | tee backup | clusterctl snapshot inspect -
      clusterctl snapshot inspect backup
      # If grep finds RocksDB, add the functions that Storage has begun to call to CLazyRocksDB.
      ldd "$(command -v clusterctl)" | status 1 grep rocksdb
      restore() { clusterctl snapshot restore backup --data restored --name n1 --address 127.0.0.1:1; }
      mkdir broken
      library=$(ldd "$(command -v clusterd)" | awk '/librocksdb/ { print $1 }')
      touch "broken/$library"
      LD_LIBRARY_PATH=broken status 69 restore 2> said
      grep 'error: cannot load RocksDB' said
      restore
      [ ! -e ./- ]
      status 74 clusterctl snapshot save - > /dev/full

      clusterctl job create own --module m --handler h.sh
      clusterctl module disable m
      clusterctl job list | grep 'with module m'
      """#

    @Test func drainBackupAndDotFilesWorkInAScript() async throws {
      try await LiveCluster.run(clusterd: LiveCluster.steady, workers: 1) { cluster in
        let path = cluster.directory.path
        let shell = try Program(
          "/bin/bash", ["-c", "cd '\(path)'; PATH='\(Products.directory)':$PATH\n" + Self.script],
          environment: [
            "CARILLON_ENDPOINTS": cluster.addresses.map(\.description).joined(separator: ","),
            "HOME": path,
          ], log: path + "/script.log")
        let status = try await shell.exitStatus(within: .seconds(90))
        #expect(status == 0, "\(shell.output.suffix(3_000))")
      }
    }
  }
}

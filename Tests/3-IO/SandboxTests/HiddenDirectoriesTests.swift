import Foundation
import Glibc
import Sandbox
import TestKit
import Testing
import Units

/// What a handler sees of a node's data and key, which belong to its own user.
@Suite(.enabled(if: NodeFiles.mayHide, "this kernel gives users no namespaces"))
struct HiddenDirectoriesTests {
  @Test func handlerSeesNeitherDataNorKey() throws {
    let files = try NodeFiles()
    let data = files.path("da ta")
    let forbidden = [
      "ls '\(data)'", "cat '\(data)/log'", "cat '\(data)/keys/key.pem'", "ls '\(data)/keys'",
      "cat '\(files.path("keys"))/key.pem'", "chmod 755 '\(data)'", "touch '\(data)/new'",
      "cd .. && ls",
    ]
    let allowed = [
      "cat '\(data)/worker/bundle'", "touch written", "test \"$PWD\" = '\(data)/worker'",
      "ls /proc/self/fd", "mkdir /dev/shm/carillon-$$ && rmdir /dev/shm/carillon-$$", "cat <&0",
      "echo 1 > /dev/fd/3", "test \"$(id -u)\" = \"$(stat -c %u written)\"",
    ]
    let hiding = try files.supervisor(hiding: ["da ta", "keys"])
    #expect(try hiding.succeeding(forbidden + allowed) == allowed)
    #expect(try hiding.enforced().contains("the node's files hidden by mount namespace"))
    #expect(FileManager.default.fileExists(atPath: data + "/worker/written"))
    // Without hidden directories its user may do all of that.
    let plain = try files.supervisor(hiding: [])
    #expect(try plain.succeeding(forbidden + allowed) == forbidden + allowed)
  }

  struct Layout: Sendable {
    var hidden: [String]
    var worker = "da ta/worker"
    var readable: [String]
  }

  @Test(arguments: [
    Layout(hidden: ["da ta", "keys"], readable: [NodeFiles.bundle, NodeFiles.workersKey]),
    // One within the other, in either order.
    Layout(
      hidden: ["da ta", "da ta/keys"],
      readable: [NodeFiles.outerKey, NodeFiles.bundle, NodeFiles.workersKey]),
    Layout(
      hidden: ["da ta/keys", "da ta"],
      readable: [NodeFiles.outerKey, NodeFiles.bundle, NodeFiles.workersKey]),
    // One within the worker's directory, which is within another one.
    Layout(
      hidden: ["da ta", "da ta/worker/own"], readable: [NodeFiles.outerKey, NodeFiles.bundle]),
    Layout(
      hidden: ["da ta/worker/own", "da ta"], readable: [NodeFiles.outerKey, NodeFiles.bundle]),
    Layout(
      hidden: ["link"], worker: "link/worker",
      readable: [NodeFiles.outerKey, NodeFiles.bundle, NodeFiles.workersKey]),
    // The worker's directory is elsewhere.
    Layout(hidden: ["da ta"], worker: "keys", readable: [NodeFiles.outerKey]),
    Layout(
      hidden: ["missing", "keys"],
      readable: [NodeFiles.data, NodeFiles.innerKey, NodeFiles.bundle, NodeFiles.workersKey]),
  ])
  func hidesEachDirectoryButTheWorkers(_ layout: Layout) throws {
    let files = try NodeFiles()
    let fixture = try files.supervisor(hiding: layout.hidden, worker: layout.worker)
    #expect(try files.readable(fixture) == layout.readable)
    #expect(try fixture.unenforced().contains("hidden") == false)
  }

  /// A bind mount shows the same files in another place.
  @Test(.enabled(if: ScratchTests.mayMount, "needs the right to mount"))
  func hidesDirectoriesWhereverTheyAreMounted() throws {
    let files = try NodeFiles()
    let (data, all, part) = (files.path("da ta"), files.path("a ll"), files.path("part"))
    defer { _ = try? ScratchTests.shell("cd '\(files.temporary.path)' && umount 'a ll' part") }
    let mounted = try ScratchTests.shell(
      "mkdir '\(all)' '\(part)' && mount --bind '\(data)' '\(all)'"
        + " && mount --bind '\(data)/keys' '\(part)'")
    #expect(mounted == 0)
    let commands = ["cat '\(data)/log'", "cat '\(all)/log'", "cat '\(part)/key.pem'"]
    // Whichever of the paths was given.
    for hidden in ["da ta", "a ll"] {
      let fixture = try files.supervisor(hiding: [hidden])
      #expect(try fixture.succeeding(commands + ["cat bundle"]) == ["cat bundle"], "\(hidden)")
    }
    #expect(try files.supervisor(hiding: []).succeeding(commands) == commands)
  }

  /// The worker writes into its directory too, and would follow a link that a handler left there.
  @Test func handlerChangesOnlyItsOwnPartOfTheWorkersDirectory() throws {
    let files = try NodeFiles()
    let worker = files.path("da ta/worker")
    let forbidden = [
      "touch '\(worker)/new'", "ln -s ../../keys '\(worker)/bundles/link'", "chmod 700 '\(worker)'",
      "touch '\(worker)/scratch/2/new'", "mv '\(worker)/scratch/2' '\(worker)/scratch/3'",
    ]
    let allowed = [
      "touch new ../new", "mv ../payload . && mv payload ..",
      "test \"$PWD\" = '\(worker)/scratch/1/work'",
    ]
    let plain = try files.supervisor(hiding: [])
    let prepared = try plain.run(
      "mkdir -p bundles scratch/1/work scratch/2; touch scratch/1/payload")
    #expect(prepared.exitCode == 0)
    func succeeding(_ fixture: SupervisorFixture) throws -> [String] {
      try fixture.succeeding(forbidden + allowed) {
        $0.scratch = worker + "/scratch/1"
        $0.directory = worker + "/scratch/1/work"
      }
    }
    #expect(try succeeding(try files.supervisor(hiding: ["da ta", "keys"])) == allowed)
    #expect(try succeeding(plain) == forbidden + allowed)
  }

  /// If a path led elsewhere, the next handler would see what was there before.
  @Test func handlerCannotChangeWhatThePathsLeadTo() throws {
    let files = try NodeFiles()
    let (data, moved, link) = (files.path("da ta"), files.path("moved"), files.path("link"))
    let move = "mv '\(data)' '\(moved)' && mv '\(moved)' '\(data)'"
    #expect(try files.supervisor(hiding: ["da ta/keys"]).succeeding([move]).isEmpty)
    #expect(try files.supervisor(hiding: []).succeeding([move]) == [move])
    // It may replace a link, which has been followed by then.
    let fixture = try files.supervisor(hiding: ["link"])
    #expect(try fixture.run("rm '\(link)' && ln -s keys '\(link)'").exitCode == 0)
    #expect(
      try files.readable(fixture) == [NodeFiles.outerKey, NodeFiles.bundle, NodeFiles.workersKey])
  }

  /// In a namespace that it makes itself, a handler may mount and unmount.
  @Test func staysHiddenFromAHandlerThatMakesNamespaces() throws {
    let files = try NodeFiles()
    let (root, keys) = (files.temporary.path, files.path("keys"))
    let commands = [
      "true", "umount \(keys)", "umount --lazy \(keys)", "mount -o remount,bind,rw \(keys)",
      "mount --bind \(root) /mnt && cd /mnt", "mount --rbind \(root) /mnt && cd /mnt",
    ].map {
      "cd \(root) && unshare --user --map-root-user --mount sh -c '\($0); cat keys/key.pem'"
    }
    let mount = "unshare --user --map-root-user --mount mount -t tmpfs none /mnt"
    #expect(try files.supervisor(hiding: ["keys"]).succeeding([mount] + commands) == [mount])
    #expect(try files.supervisor(hiding: []).succeeding(commands) == commands)
  }

  /// The handler's parent is its keeper, whose parent is the supervisor.
  @Test func handlerCannotReachOtherProcessesOfItsUser() throws {
    let files = try NodeFiles()
    let commands = ["$PPID", "$(cut -d ' ' -f 4 /proc/$PPID/stat)"].flatMap { process in
      ["cat /proc/\(process)/environ", "readlink /proc/\(process)/fd/0"]
        + ["root/", "cwd/"].map { "ls /proc/\(process)/\($0)" }
    }
    #expect(try files.supervisor(hiding: ["keys"]).succeeding(commands).isEmpty)
    #expect(try files.supervisor(hiding: []).succeeding(commands) == commands)
  }

  @Test(.enabled(if: getuid() == 0, "only root can give a file to another group"))
  func handlerKeepsItsGroups() throws {
    let files = try NodeFiles()
    let shared = files.path("shared")
    let group = NodeFiles.otherGroup
    let script = "echo x > \(shared) && chown 0:\(group) \(shared) && chmod 640 \(shared)"
    #expect(try ScratchTests.shell(script) == 0)
    let command = "cat \(shared)"
    #expect(try files.supervisor(hiding: ["keys"]).succeeding([command]) == [command])
  }

  /// Some systems close `/etc/ssh` to their users. Then there is nothing to hide in it.
  @Test(
    .enabled(
      if: getuid() == 0 && ScratchTests.mayMount
        && FileManager.default.fileExists(atPath: "/etc/ssh"),
      "needs ssh and the right to mount"))
  func hidesTheKeyWhereUsersMayNotReadTheSettingsOfSSH() throws {
    let files = try NodeFiles(closing: "/etc/ssh")
    let fixture = try files.supervisor(hiding: ["da ta", "keys"])
    #expect(try fixture.succeeding(["ls /etc/ssh"]).isEmpty)
    #expect(try fixture.unenforced().contains("hidden") == false)
    #expect(try files.readable(fixture) == [NodeFiles.bundle, NodeFiles.workersKey])
  }

  @Test func handlerHasTheWorkersNamespacesWithoutIsolation() throws {
    let files = try NodeFiles()
    let commands = try ["mnt", "user"].map { kind in
      let path = "/proc/self/ns/\(kind)"
      let own = try FileManager.default.destinationOfSymbolicLink(atPath: path)
      return "test \"$(readlink \(path))\" = '\(own)'"
    }
    #expect(try files.supervisor(hiding: []).succeeding(commands) == commands)
    #expect(try files.supervisor(hiding: ["keys"]).succeeding(commands).isEmpty)
  }

  // MARK: Limits and ends

  @Test func handlerIsMeasuredAndKilledFromOutside() throws {
    let files = try NodeFiles()
    let fixture = try files.supervisor(hiding: ["da ta", "keys"])
    let half = LimitTests.allocating(60)
    let memory = try fixture.run("\(half) & \(half) & wait") {
      $0.limits.memory = .mebibytes(96)
    }
    #expect(memory.reason == .memory)
    let (attempt, pids) = try processTree(fixture)
    try fixture.supervisor.send(.terminate(attempt: attempt, grace: .zero))
    #expect(try fixture.end(of: attempt).reason == .terminated)
    #expect(!pids.contains { SupervisorFixture.isAlive($0) })
  }

  /// A keeper that outlives its supervisor kills the handler. Without a keeper, the handler's own
  /// signal for its parent's end does, and the next supervisor finds what the handler started.
  @Test(arguments: [false, true])
  func noHandlerOutlivesItsSupervisor(_ killsKeeper: Bool) throws {
    let files = try NodeFiles()
    let fixture = try files.supervisor(hiding: ["da ta", "keys"])
    let (_, pids) = try processTree(fixture)
    let handler = try fixture.await { if case .started(_, let pid) = $0 { pid } else { nil } }
    kill(fixture.supervisor.pid, SIGSTOP)
    if killsKeeper { kill(try #require(SupervisorFixture.parent(of: handler)), SIGKILL) }
    kill(fixture.supervisor.pid, SIGKILL)
    #expect(SupervisorFixture.waitUntilGone(killsKeeper ? [handler] : pids))
    let next = try files.supervisor(hiding: ["da ta", "keys"])
    let enforced = try next.enforced()
    // Without control groups nothing shows where the daemon with the empty environment belongs.
    // It survives unless the first supervisor had already sampled it.
    let left = pids.filter { SupervisorFixture.isAlive($0) }
    #expect(left.count <= (killsKeeper && !enforced.contains("by control group") ? 1 : 0))
    for pid in left { kill(pid, SIGKILL) }
  }

  private func processTree(_ fixture: SupervisorFixture) throws -> (UInt64, [Int32]) {
    let attempt = try fixture.start(
      KillTests.processTree + "\ntrap '' TERM; while :; do sleep 1; done")
    let pids = try fixture.await { _ -> [Int32]? in
      let text = fixture.text(attempt, .output)
      let pids = SupervisorFixture.pids(text)
      return pids.count == 5 && text.hasSuffix("\n") ? pids : nil
    }
    return (attempt, pids)
  }

  // MARK: What cannot be hidden

  /// Handlers would lose more than the key.
  @Test(arguments: ["/etc", "/"])
  func reportsADirectoryThatHandlersNeed(_ directory: String) throws {
    let files = try NodeFiles()
    let fixture = try files.supervisor(hiding: ["keys", directory])
    let path = directory.hasPrefix("/") ? directory : files.path(directory)
    #expect(
      try fixture.unenforced()
        .contains("the node's files hidden (handlers need other files in \(path))"))
    #expect(try files.readable(fixture) == NodeFiles.all.filter { $0 != NodeFiles.outerKey })
  }
}

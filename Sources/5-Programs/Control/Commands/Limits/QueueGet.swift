internal import ArgumentParser
internal import Messages
internal import Units

struct QueueGet: ClusterCommand {
  static let configuration = CommandConfiguration(
    commandName: "get", abstract: "Show a queue's limits and why its executions are waiting.",
    discussion: """
      Examples:
        clusterctl queue get default
        clusterctl queue get default -o json
      """, aliases: ["show"])

  @OptionGroup var global: GlobalOptions
  @Argument(help: "The name of the queue.", completion: Completion.queues) var queue: String

  func run(on cluster: Cluster) async throws {
    let found: Queue = try await cluster.read(
      Methods.QueueService.getQueue, GetQueueRequest(queue: queue))
    Printer(format: cluster.output).object(found, name: found.name) {
      found.lines(now: TimeText.now())
    }
  }
}

extension Queue {
  func lines(now: Instant) -> [String] {
    var lines = ["\(name)   version \(version)"]
    lines += FieldLine.all(["description": description, "paused": pauseText])
    lines += FieldValues(of: self).lines(
      of: QueueOptions.type, except: ["name", "description", "windows"])
    lines += FieldLine.windows("window", windows)
    if let start = nextWindow?.startTime, let end = nextWindow?.endTime {
      let from = start > now ? "from \(TimeText.minute(start)) " : ""
      lines.append(FieldLine.text("closed", "\(from)until \(TimeText.minute(end))"))
    }
    lines += FieldLine.all(["workers": "\(workers)", "running": NumberText.grouped(running)])
    return lines
      + depths.map { depth in
        let age = depth.oldestTime.map {
          ", the oldest for \(TimeText.duration(max(.zero, now - $0)))"
        }
        return FieldLine.text("waiting", depth.text + (age ?? ""))
      }
  }

  var pauseText: String {
    guard let pause else { return "" }
    return "by \(People.name(pause.author))\(pauseEndText)"
      + (pause.note.isEmpty ? "" : ": \(pause.note)")
  }

  var pauseEndText: String { ScheduleText.end(of: pause) }
}

extension Queue.Depth {
  var text: String { "\(NumberText.grouped(count)) \(reason)" }
}

import Messages
import Units

/// The value of one output name, after the outputs of several steps have been merged.
package struct StepOutput {
  /// The limit on a value that a sub-flow or a step with items returns. Linux allows 128 KiB.
  package static let maxReturnedBytes = 64 << 10

  var name: String
  /// Nil if the name has no single value.
  var text: String?
  /// The indexes of the members that wrote the name, apart from those that a later one overrides.
  var writers: [Int]
  /// Whether different jobs or commands disagree about the value. Parallel runs of one job cannot choose
  /// different names, so their conflict matters only to a step that uses the name.
  var isConflict = false

  /// Returns one value for each name. A step overrides the steps that it depends on.
  /// - Parameter order: the steps whose outputs count, each before the steps that it depends on.
  /// - Parameter isStrict: whether unordered steps must agree. Otherwise the first in `order` wins.
  static func merged(_ members: [FlowMember], among order: [Int], isStrict: Bool) -> [StepOutput] {
    var (all, places) = ([StepOutput](), [String: Int]())
    var ancestors: [Int: Set<Int>] = [:]
    for index in order {
      for (name, text) in members[index].writtenOutputs {
        let isConflict = members[index].trace.ambiguousOutputs.contains(name)
        guard let place = places[name] else {
          places[name] = all.count
          all.append(StepOutput(name: name, text: text, writers: [index], isConflict: isConflict))
          continue
        }
        guard isStrict else { continue }
        for later in all[place].writers where ancestors[later] == nil {
          ancestors[later] = Set(members.ancestors(of: later))
        }
        if all[place].writers.contains(where: { ancestors[$0]?.contains(index) == true }) {
          continue
        }
        all[place].writers.append(index)
        if text.map({ all[place].text?.utf8.elementsEqual($0.utf8) }) != true {
          all[place].text = nil
        }
        let isOneJob = all[place].writers.allSatisfy {
          !members[$0].rule.isCommand && members[$0].job == members[index].job
        }
        if isConflict || all[place].text == nil && !isOneJob { all[place].isConflict = true }
      }
    }
    return all
  }

  /// Returns for each name a line from each item or host, so that the lines of two names belong together.
  static func joined(_ members: [FlowMember]) -> [StepOutput] {
    var (all, places, lines) = ([StepOutput](), [String: Int](), [Int]())
    func pad(_ place: Int, to index: Int) {
      all[place].text?.append(String(repeating: "\n", count: index - lines[place]))
      lines[place] = index
    }
    for (index, member) in members.enumerated() {
      for (name, text) in member.writtenOutputs {
        let place = places[name, default: all.count]
        if place == all.count {
          places[name] = place
          all.append(StepOutput(name: name, text: "", writers: []))
          lines.append(0)
        }
        pad(place, to: index)
        if let text { all[place].text?.append(text) } else { all[place].text = nil }
      }
    }
    for place in all.indices { pad(place, to: members.count - 1) }
    return all
  }
}

extension FlowMember {
  fileprivate var writtenOutputs: [(name: String, text: String?)] {
    outputs.map { ($0.key, $0.value) } + trace.unusableOutputs.map { ($0, nil) }
  }
}

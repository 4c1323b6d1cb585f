/// The discussion of a command, split into prose and examples.
struct Discussion {
  /// Text that may be reflowed, followed by indented lines that must stay as they are.
  struct Paragraph: Equatable {
    var text = ""
    var verbatim: [String] = []
  }

  private(set) var paragraphs: [Paragraph] = []
  /// The shell commands below the line `Examples:`, each on one line.
  private(set) var examples: [String] = []

  init(_ text: String) {
    var (isInExamples, startsParagraph) = (false, true)
    let lines = text.replacing("\\\n", with: " ").split(
      separator: "\n", omittingEmptySubsequences: false)
    for line in lines {
      let isIndented = line.hasPrefix(" ")
      if line.isEmpty || line == "Examples:" {
        (isInExamples, startsParagraph) = (isInExamples || !line.isEmpty, true)
      } else if isInExamples, isIndented {
        examples.append(ShellLine.words(String(line)).joined(separator: " "))
      } else {
        if startsParagraph || !isIndented && paragraphs.last?.verbatim.isEmpty == false {
          paragraphs.append(Paragraph())
        }
        (isInExamples, startsParagraph) = (false, false)
        let last = paragraphs.count - 1
        if isIndented {
          paragraphs[last].verbatim.append(String(line))
        } else {
          paragraphs[last].text += (paragraphs[last].text.isEmpty ? "" : " ") + line
        }
      }
    }
  }
}

/// Wraps shell commands so that they can still be pasted.
enum ShellLine {
  /// Splits a command at unquoted spaces. The words keep their quotes, and a comment is one word.
  static func words(_ line: String) -> [String] {
    var (words, word) = ([String](), "")
    var (quote, isEscaped) = (Character?.none, false)
    for index in line.indices {
      let character = line[index]
      if isEscaped {
        isEscaped = false
      } else if character == "\\", quote != "'" {
        isEscaped = true
      } else if quote != nil {
        if character == quote { quote = nil }
      } else if character == "'" || character == "\"" {
        quote = character
      } else if character == "#", word.isEmpty {
        return words + [String(line[index...])]
      } else if character == " " {
        if !word.isEmpty { words.append(word) }
        word = ""
        continue
      }
      word.append(character)
    }
    return word.isEmpty ? words : words + [word]
  }

  /// Returns indented lines that end with a backslash where the command continues. A flag stays on one
  /// line with its value, even if that line is then wider than `width`.
  static func wrapped(_ line: String, to width: Int) -> [String] {
    var pieces: [String] = []
    var takesValue = false
    for word in words(line) {
      let isValue = takesValue && !word.hasPrefix("-") && word != "|"
      if isValue || word.hasPrefix("#") && !pieces.isEmpty {
        pieces[pieces.count - 1] += " " + word
      } else {
        pieces.append(word)
      }
      takesValue = word.hasPrefix("-")
    }
    var lines = ["  " + (pieces.first ?? "")]
    for (index, piece) in pieces.enumerated().dropFirst() {
      let reserve = index == pieces.count - 1 ? 0 : 2
      if lines[lines.count - 1].count + 1 + piece.count + reserve <= width {
        lines[lines.count - 1] += " " + piece
      } else {
        lines[lines.count - 1] += " \\"
        lines.append("      " + piece)
      }
    }
    return lines
  }
}

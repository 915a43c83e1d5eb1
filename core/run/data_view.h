// What a protocol shows of its state, as plain data: cards in its nodes, tables, logs, plots and
// other views, and marks in the space-time diagram. The window draws them without knowing the
// protocol. docs/views.md describes each kind.
//
// Views are computed on request from the state of a run. Handlers, sweeps and checks never see
// them.
#pragma once

#include <cstdint>
#include <deque>
#include <initializer_list>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "core/base/ids.h"
#include "core/base/phrase.h"
#include "core/base/time.h"
#include "core/run/meter.h"

namespace netsplit {
class Trace;
}

namespace netsplit::viz {

// Drawn as a colour together with a sign, so that colour is never the only signal.
enum class Status : std::uint8_t { plain, muted, good, warning, bad };

// A rate of change, in millionths of a unit per microsecond of true time.
inline constexpr std::int64_t real_time_ppm = 1'000'000;

struct Cell {
  enum class Kind : std::uint8_t {
    text,
    number,     // `value`
    token,      // `value`, in a hexagon
    bar,        // `value` of `total`, beside `text`
    countdown,  // `value` microseconds are left of `total`
    entry,      // of a log or a queue: `text`, coloured by the term `value`; filled if `total` is 1
    vector,     // `counts`, one for each node
    clock,      // the wall-clock time `value`
    offset,     // the signed duration `value`
    stopwatch,  // the duration `value`, which may be running
    removed,    // `text`, struck through
  };
  Kind kind = Kind::text;
  Status status = Status::plain;
  std::string text;
  std::int64_t value = 0;
  std::int64_t total = 0;
  std::int64_t rate_ppm = 0;  // how `value` changes until the next step of the run
  std::vector<std::int64_t> counts;

  // These are not inline, because every protocol would compile them again.
  Cell();
  Cell(std::string words);
  Cell(const char* words);
  Cell(const Cell&);
  Cell(Cell&&) noexcept;
  Cell& operator=(const Cell&);
  Cell& operator=(Cell&&) noexcept;
  ~Cell();

  // The value `elapsed_us` after the step at which the view was made. A countdown stops at 0.
  std::int64_t value_after(Time elapsed_us) const;
};

Cell number(std::int64_t value);
// Token 0 was never issued, and is drawn as a dash.
Cell token(Token issued);
Cell bar(std::int64_t value, std::int64_t total, std::string text = {});
Cell countdown(Time left_us, Time total_us);
// Entries with the same term have the same colour; a negative term has the default colour.
Cell entry(std::int64_t term, std::string text, bool committed = true);
Cell vector(std::vector<std::int64_t> counts);
Cell clock(Time wall_us, std::int64_t rate_ppm = 0);
Cell offset(Time offset_us, std::int64_t rate_ppm = 0);
Cell stopwatch(Time elapsed_us, bool is_running = true);
Cell removed(std::string text = {});

Cell with_status(Status status, Cell cell);
Cell muted(Cell cell);
Cell good(Cell cell);
Cell warning(Cell cell);
Cell bad(Cell cell);

// A reader's position in a log, drawn as a pointer at the entry `index`.
struct Cursor {
  std::int64_t index = 0;
  std::string label;
  Status status = Status::plain;
};

struct Row {
  std::string label;
  NodeId node;  // the node that the label names, if any
  std::vector<Cell> cells;
  Status status = Status::plain;
  std::string note;  // a few words beside a log or below a queue, a tree or a ring member
  std::int64_t first_index = 1;  // in a log: the index of cells[0]
  bool total = false;            // in a table: set apart from the rows above
  bool per_second = false;       // in a plot: draw how fast the value grows
  bool limit = false;            // in a plot: a dashed reference line
  bool backward = false;         // in steps: these steps undo those of the row above
  std::vector<Cursor> cursors;   // in a log

  Row& add(Cell cell);
};

enum class Kind : std::uint8_t { table, queue, log, tree, ring, clocks, plot, steps, sets };

// An outline around some rows of a view of sets.
struct Group {
  std::string label;
  std::vector<std::size_t> rows;
  Status status = Status::plain;
};

struct DataView {
  Kind kind = Kind::table;
  std::string title;
  NodeId owner;                      // the node that holds this data, if one does
  std::vector<std::string> columns;  // in a table: headings for the label and then for each cell
  std::deque<Row> rows;              // a deque, so that adding a row keeps references valid
  std::string note;                  // one sentence below the view
  Status note_status = Status::plain;
  MeterUnit unit = MeterUnit::count;  // of a plot
  std::int64_t axis_reach = 0;        // ... whose axis goes at least this high
  std::int64_t key_before = -1;       // in a ring: the key lies just before this row
  std::string key;                    // ... and has this label
  std::vector<Group> groups;          // of a view of sets

  Row& row(std::string label, std::initializer_list<Cell> cells = {});
  // A row that is labelled with the node's name and shows when the node is paused or down.
  Row& row(NodeId node, std::initializer_list<Cell> cells = {});
  // A line of a plot, with its value now. The window collects the values over time.
  Row& series(std::string label, std::int64_t value);
  Row& series(NodeId node, std::int64_t value);
  void say(std::string sentence, Status status = Status::plain);
};

// A logical timestamp, drawn at its event in the space-time diagram.
struct Stamp {
  EventIndex event = no_event;
  Cell cell;
};

// The outcome of an event, written beside it in the space-time diagram. A bad mark means that a
// guarantee was violated at this event, and a good mark that a remedy prevented a violation. Unlike
// a property, which reports only its first violation, marks report every one.
struct Mark {
  EventIndex event = no_event;
  Status status = Status::plain;
  std::string label;     // a few words
  std::string sentence;  // what happened, for a good or a bad mark
};

// A period on a node's line in the space-time diagram. A bad bar means that the node is blocked.
struct Bar {
  NodeId node;
  Time from_us = 0;
  Time to_us = never_us;  // while it lasts
  Status status = Status::plain;
  std::string label;
  std::string sentence;  // why the node is blocked, for a bad bar
};

// A part of `disk` that a faulty variant of the protocol discards when the node restarts. The
// inspector does not list it as surviving a crash.
struct UnsavedField {
  std::string role;  // "server"
  std::string path;  // "disk.voted_for", or "disk" for all of it
};

// The large value on the card of a node for which the protocol writes no card. In the compact form,
// its status tints the node's shape.
struct NodeState {
  NodeId node;
  Cell cell;
};

// The state that is drawn inside a node. The window falls back to the node's shape if the cards do
// not fit.
struct Card {
  NodeId node;
  std::int32_t lines = 0;     // of items; this room is reserved, so that the card keeps its size
  std::optional<Cell> value;  // drawn large; a clock is drawn as a face
  std::vector<Cell> items;    // `text` labels a cell of any kind
  std::int64_t token = 0;     // in a hexagon beside the name, unless it is 0
  bool is_off = false;        // the node takes no part any more, although it has not crashed
};

struct Views {
  std::deque<DataView> all;  // the most important first
  std::deque<Card> cards;    // at most one for each node
  std::vector<Stamp> stamps;
  std::vector<Mark> marks;
  std::vector<Bar> bars;
  // The messages that show their sender's stamp; by default, all.
  std::optional<std::vector<std::string>> stamped_messages;
  bool stamps_form_cut = false;  // each node's last stamp lies on a cut, which is drawn
  std::vector<NodeId> leaders;   // a card gets a heavy blue frame, and a shape is filled
  Phrase summary;                // of the whole system, for a playground's status; may be empty
  bool is_stalled = false;       // the summary says why no request can succeed at the moment
  std::vector<NodeState> states;
  std::vector<UnsavedField> unsaved;
  // The protocol keeps logical clocks of its own, so the window hides those of the engine.
  bool own_logical_clocks = false;

  // Inputs. The trace is null while plots are sampled; only its first `events` have happened.
  const Trace* trace = nullptr;
  EventIndex events = 0;
  std::span<const std::string> chosen;  // the scenario's "views"
  std::vector<std::string> offered;     // the names that `wants` was asked about

  std::vector<Phrase> phrases;  // those that `text` was called with

  // The English of a phrase, for any text of a view. The window translates it by its format string.
  std::string text(Phrase words);
  DataView& add(Kind kind, std::string title);
  DataView& table(std::string title, std::initializer_list<const char*> columns = {});
  DataView& plot(std::string title, MeterUnit unit = MeterUnit::count);
  // Adds to `unsaved`, unless `saved` is true.
  void saved_only_if(bool saved, const char* role, const char* path = "disk");
  // Whether a view with this name is shown. All are, unless the scenario chooses some.
  bool wants(std::string_view name);
};

// Adds a node's card to the views, and fills it from top to bottom.
class CardWriter {
 public:
  CardWriter(Views& views, NodeId node, std::int32_t lines);

  void value(Cell cell);
  void token(Token held);
  void switch_off();
  void item(Phrase words, Status status = Status::plain);
  void item(Phrase label, Cell cell);
  // An item in quiet type, such as "No orders".
  void note(Phrase words);
  // An entry of a log. Consecutive entries share one line, with a note before them as its label.
  void entry(Cell cell);

 private:
  Views& views_;
  Card& card_;
};

// Whether the protocol declares that a crash loses this field ("disk.voted_for") of this role.
bool is_unsaved(const Views& views, std::string_view role, std::string_view path);

// Larger runs have no views, because computing them would cost more than a frame.
inline constexpr std::int32_t nodes_max = 5'000;

}  // namespace netsplit::viz

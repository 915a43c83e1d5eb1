// In plain JavaScript rounds[0].votes is 2 after two votes. Here the two references become copies after each handler.
export class Leader {
  static requests = { vote: {} };
  rounds = [];
  current = null;
  start() { this.current = { votes: 0 }; this.rounds.push(this.current); }
  vote() { this.current.votes++; }
}
export const always = { oneVote: (world) => world.first(Leader).rounds[0]?.votes > 1 && "Two votes." };
export const scenario = { nodes: { l: Leader }, script: [{ at: "1s", request: "vote", node: "l" }, { at: "2s", request: "vote", node: "l" }] };

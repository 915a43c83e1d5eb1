// A user is stored before the welcome mail is sent, and is marked as welcomed afterwards.
import { Client, Database, Email, design, exactlyOnce } from "netsplit/parts";
export class App {
  async SignUp(ctx, from, { id }) {
    const { db, email } = ctx.parts;
    if ((await db.get("users", id))?.welcomed) return;
    await db.insert("users", { id, welcomed: false }, { onConflict: "ignore" });
    await email.send(id, { idempotencyKey: id });
    await db.update("users", id, { welcomed: true });
  }
}
export const scenario = design({
  user: Client.with({ call: ({ app }, id) => app.SignUp({ id }) }),
  app: App, db: Database, email: Email,
});
export const always = {
  storedBeforeMail({ parts: { db, email } }) {
    if (email.sent.some((id) => !db.row("users", id))) return "An unknown user was welcomed.";
  },
};
export const eventually = {
  welcomed: exactlyOnce({ actual: ({ email }) => email.sent, required: ({ user }) => user.confirmed }),
};

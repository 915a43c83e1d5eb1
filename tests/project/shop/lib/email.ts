import { Resend } from "resend";

const resend = new Resend(process.env.RESEND_API_KEY);

export async function sendReceipt(to: string, credits: number) {
  try {
    await resend.emails.send({ from: "shop@example.com", to, subject: `You bought ${credits} credits` });
  } catch (error) {
    console.error("The receipt was not sent", error);
  }
}

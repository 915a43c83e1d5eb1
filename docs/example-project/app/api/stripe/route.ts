import { PrismaClient } from "@prisma/client";
import Stripe from "stripe";

const db = new PrismaClient();
const stripe = new Stripe(process.env.STRIPE_SECRET_KEY!);

// Adds five credits for a purchase, unless its payment is already recorded.
async function addCredits(sessionId: string, userId: string) {
  if (await db.payment.findUnique({ where: { sessionId } })) return;
  await db.user.update({ where: { id: userId }, data: { credits: { increment: 5 } } });
  await db.payment.create({ data: { sessionId } });
}

export async function POST(request: Request) {
  const signature = request.headers.get("stripe-signature")!;
  const event = stripe.webhooks.constructEvent(await request.text(), signature, process.env.STRIPE_WEBHOOK_SECRET!);
  if (event.type === "checkout.session.completed") {
    const { id, metadata } = event.data.object;
    await addCredits(id, metadata!.userId);
  }
  return new Response("ok");
}

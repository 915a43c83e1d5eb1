// A typical handler: it sells credits and a subscription, and has the usual bugs.
import { headers } from "next/headers";
import { NextResponse } from "next/server";
import type Stripe from "stripe";
import { sendReceipt } from "@/lib/email";
import { prisma } from "@/lib/prisma";
import { stripe } from "@/lib/stripe";

async function addCredits(session: Stripe.Checkout.Session) {
  const { userId, credits } = session.metadata ?? {};
  if (!userId || session.payment_status !== "paid") return;

  const existing = await prisma.payment.findFirst({ where: { sessionId: session.id } });
  if (existing) {
    console.log(`The session ${session.id} is already paid`);
    return;
  }

  const user = await prisma.user.update({
    where: { id: userId },
    data: { credits: { increment: Number(credits) } },
  });
  await prisma.payment.create({
    data: {
      sessionId: session.id,
      amount: session.amount_total! / 100,
      userId,
    },
  });
  await sendReceipt(user.email, Number(credits));
}

async function changePlan(subscription: Stripe.Subscription) {
  const user = await prisma.user.findUnique({
    where: { stripeCustomerId: subscription.customer as string },
  });
  if (!user) {
    console.warn(`No user has the customer ${subscription.customer}`);
    return;
  }

  await prisma.user.update({
    where: { id: user.id },
    data: {
      plan: subscription.status === "canceled" ? "FREE" : "PRO",
      status: subscription.status,
    },
  });
}

export async function POST(request: Request) {
  const body = await request.text();
  const signature = (await headers()).get("stripe-signature");
  if (!signature) {
    return NextResponse.json({ error: "No signature" }, { status: 400 });
  }

  let event: Stripe.Event;
  try {
    event = stripe.webhooks.constructEvent(body, signature, process.env.STRIPE_WEBHOOK_SECRET!);
  } catch {
    return NextResponse.json({ error: "Invalid signature" }, { status: 400 });
  }

  try {
    switch (event.type) {
      case "checkout.session.completed":
        await addCredits(event.data.object);
        break;
      case "customer.subscription.updated":
      case "customer.subscription.deleted":
        await changePlan(event.data.object);
        break;
    }
  } catch (error) {
    console.error("The event was not handled", error);
    return NextResponse.json({ error: "Failed" }, { status: 500 });
  }

  return NextResponse.json({ received: true });
}
